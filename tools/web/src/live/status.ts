// The types of /status.json and of `status` events.

import type { Crossing, Position } from '../city/streets';

export type Role = 'follower' | 'electing' | 'claiming' | 'leader' | 'recovering' | 'learner';

/** The state that a member reports. */
export interface MemberStatus {
  state: string;
  uptime_ms: number;
  role?: Role;
  epoch?: number;
  leader_name?: string | null;
  commit?: number;
  delivered?: number;
  log?: { first: number; last: number };
  buffers?: { outbox: number; hold_back: number };
  incarnation?: number;
}

/** A sentence of `bellwether status` about a member, without its name. */
export interface Remark {
  text: string;
  trouble: boolean;
}

/** Whether the group can serve, in the sentences of `bellwether status`. */
export interface Condition {
  can_serve: boolean;
  verdict: string;
  /** The name of a leader that works. */
  leader: string | null;
  advice: string[];
}

export interface Member {
  /** Its place in the group, which is unique. People know it by its `name`. */
  member: string;
  name: string;
  host: string;
  tcp_port: number;
  voter: boolean;
  self?: boolean;
  /** The state that it reported `since_ms` ago; null: it has not answered for so long. */
  said: MemberStatus | null;
  since_ms: number | null;
  took_us?: number | null;
  trouble: string | null;
  remarks: Remark[];
}

interface Traffic {
  messages: number;
  bytes: number;
}

/** Another member as this node knows it. */
export interface Peer {
  member: string;
  name: string;
  other_settings?: string;
  suspected: boolean;
  phi: number | null;
  connected: boolean;
  sent: Traffic;
  received: Traffic;
  waiting_bytes: number;
}

export interface NodeStatus extends MemberStatus {
  group: string;
  node: { id: string; name: string };
  member?: string;
  progress?: string;
  trouble?: string;
  phi_threshold?: number | null;
  peers?: Peer[];
  recording?: string | null;
}

export interface Ambulance {
  ambulance: string;
  state: 'free' | 'busy' | 'off' | 'gone';
  crash: string | null;
  position: Position;
}
export interface Hospital {
  hospital: string;
  beds_free: number;
  /** For patients on their way. */
  beds_reserved: number;
  admitted: number;
  position: Position;
  at: string | null;
}
export interface Crash {
  crash: string;
  step: string;
  position: Position;
  /** The group has ordered greens for this step. */
  corridor: boolean;
  ambulance: string | null;
  hospital: string | null;
}
export interface Lights {
  intersections: number;
  row: number;
  crossings: Crossing[];
}
export interface Dispatch {
  open: number;
  completed: number;
  crashes: Crash[];
  ambulances: Ambulance[];
  hospitals: Hospital[];
}

export interface Status {
  format: 'bellwether-status';
  version: 1;
  condition: Condition;
  node: NodeStatus;
  /** These, once the node takes part in its group. */
  members?: Member[];
  rates?: { commits: number; deliveries: number };
  city?: { lights?: Lights; dispatch?: Dispatch } | null;
}

/** A record with the fields of its kind, as in a trace. */
export interface LiveRecord {
  kind: string;
  at: number;
  node?: string;
  role?: Role;
  epoch?: number;
  leader?: string | null;
  peer?: string;
  /** Of members that have another name than their place. */
  node_name?: string;
  leader_name?: string;
  peer_name?: string;
  /** The deliveries are of events from before the node's start or snapshot. */
  replay?: boolean;
  phi_milli?: number;
  seq?: number;
  event?: string | null;
  type?: string;
  count?: number;
  reason?: string;
  invariant?: string;
  detail?: string;
  crash?: string;
  step?: string;
  ambulance?: string | null;
  hospital?: string | null;
  incarnation?: number;
}

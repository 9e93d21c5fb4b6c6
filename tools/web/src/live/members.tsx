// A card for each member: the state that it reports, and how this node sees it.
import { useEffect, useRef } from 'preact/hooks';
import { status } from './state';
import type { Member, NodeStatus, Peer } from './status';
import { count, span } from './words';

/** φ of the peer, against the threshold at which it is suspected. */
function Phi({ peer, threshold }: { peer: Peer; threshold: number | null | undefined }) {
  if (threshold == null || peer.other_settings !== undefined) return null;
  const phi = peer.suspected ? threshold : Math.min(peer.phi ?? 0, threshold);
  const said = peer.suspected ? 'suspected' : `φ ${phi.toFixed(1)} of ${threshold}`;
  return (
    <div class="phi">
      <div class="bar" role="meter" aria-label={`φ of ${peer.name}`} aria-valuemin={0} aria-valuemax={threshold}
        aria-valuenow={Number(phi.toFixed(1))} aria-valuetext={said}>
        <span style={{ width: `${(100 * phi) / threshold}%` }} />
      </div>
      <span>{said}</span>
    </div>
  );
}

const silent = (member: Member): boolean => member.said === null && member.since_ms !== null;

/** The condition of a member as text, and whether that is bad. */
function condition(member: Member, peer: Peer | undefined): [string, boolean] {
  if (member.self) return ['this node', false];
  const since = ` for ${span(member.since_ms ?? 0)}`;
  if (member.said === null) return silent(member) ? [`silent${since}`, true] : ['not asked yet', false];
  if (peer?.other_settings !== undefined) return ['ignored, since its settings differ', true];
  if (peer?.suspected) return ['suspected', true];
  if (peer?.connected === false) return ['no connection to it', true];
  return ['heard', false];
}

function Belief({ member, leader }: { member: Member; leader: string | null }) {
  const followed = member.said?.leader_name;
  if (followed === undefined) return <dd>–</dd>;
  const name = member.said?.role === 'leader' ? 'itself' : (followed ?? 'nobody');
  return <dd class={followed !== null && followed === leader ? '' : 'bad'}>{name}</dd>;
}

function Card({ member, node, leader }: { member: Member; node: NodeStatus; leader: string | null }) {
  const peer = member.self ? undefined : node.peers?.find((one) => one.member === member.member);
  const [state, bad] = condition(member, peer);
  const gone = silent(member);
  const leads = member.name === leader && member.said?.role === 'leader';
  const troubled = bad || member.remarks.some((remark) => remark.trouble);
  const role = gone ? 'down' : (member.said?.role ?? member.said?.state ?? '');
  const card = useFlash([state.split(' for ')[0], role, leads, member.said?.epoch, member.said?.leader_name].join());
  const classes = `card ${leads ? 'leads' : ''} ${troubled ? 'troubled' : ''} ${gone ? 'gone' : ''}`;
  return (
    <li ref={card} class={classes} data-member={member.member}>
      <h2>
        <span>
          {leads && <span aria-hidden="true">♛ </span>}
          {member.name}
        </span>{' '}
        <span class="role">{role}</span>
      </h2>
      <p class={`state ${bad ? 'bad' : ''}`}>
        {bad ? '✗ ' : ''}
        {state}
        {!member.voter && <span class="quiet"> · no vote</span>}
      </p>
      {gone && member.trouble !== null && <p class="remark bad">{member.trouble}</p>}
      {member.remarks.map(({ text, trouble }) => (
        <p key={text} class={`remark ${trouble ? 'bad' : ''}`}>
          {text}
        </p>
      ))}
      <dl>
        <div>
          <dt>epoch</dt>
          <dd>{member.said?.epoch ?? '–'}</dd>
        </div>
        <div>
          <dt>follows</dt>
          <Belief member={member} leader={leader} />
        </div>
        <div>
          <dt>commit</dt>
          <dd>{count(member.said?.commit)}</dd>
        </div>
        <div>
          <dt>delivered</dt>
          <dd>{count(member.said?.delivered)}</dd>
        </div>
      </dl>
      {peer !== undefined && <Phi peer={peer} threshold={node.phi_threshold} />}
    </li>
  );
}

/** Highlights the card when its content changes, unless the reader prefers reduced motion. */
function useFlash(what: string) {
  const card = useRef<HTMLLIElement>(null);
  const before = useRef(what);
  useEffect(() => {
    if (before.current === what) return;
    before.current = what;
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    card.current!.animate([{ outlineColor: 'var(--accent)' }, { outlineColor: 'transparent' }], 1200);
  }, [what]);
  return card;
}

export function Members() {
  const { members, node, condition } = status.value!;
  return (
    <section aria-label="Members">
      <ul class="cards">
        {members!.map((member) => (
          <Card key={member.member} member={member} node={node} leader={condition.leader} />
        ))}
      </ul>
    </section>
  );
}

/** While the node is silent. */
export function UnknownMembers() {
  return (
    <section aria-label="Members">
      <ul class="cards">
        {status.value!.members!.map(({ member, name }) => (
          <li key={member} class="card" data-member={member}>
            <h2 class="quiet">
              <span>{name}</span> <span class="role">unknown</span>
            </h2>
          </li>
        ))}
      </ul>
    </section>
  );
}

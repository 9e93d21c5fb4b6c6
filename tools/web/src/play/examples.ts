// Some of the shipped scenarios, by what they teach.
import amnesia from '../../../../scenarios/amnesia.yaml?raw';
import belowQuorum from '../../../../scenarios/below-quorum.yaml?raw';
import bridge from '../../../../scenarios/bridge.yaml?raw';
import cascade from '../../../../scenarios/cascade.yaml?raw';
import city from '../../../../scenarios/city/city.yaml?raw';
import conflictingGreens from '../../../../scenarios/city/conflicting-greens.yaml?raw';
import detectorPausesFixed from '../../../../scenarios/detector-pauses-fixed.yaml?raw';
import detectorPausesPhi from '../../../../scenarios/detector-pauses-phi.yaml?raw';
import firstSteps from '../../../../scenarios/first-steps.yaml?raw';
import slowDiskLeader from '../../../../scenarios/gray/slow-disk-leader.yaml?raw';
import keyValue from '../../../../scenarios/key-value.yaml?raw';
import leaderCrash from '../../../../scenarios/leader-crash.yaml?raw';
import liar from '../../../../scenarios/liar.yaml?raw';
import oneWayToLeader from '../../../../scenarios/one-way-to-leader.yaml?raw';
import powerCut from '../../../../scenarios/power-cut.yaml?raw';
import splitBrain from '../../../../scenarios/split-brain.yaml?raw';
import splitBrainQuorum from '../../../../scenarios/split-brain-quorum.yaml?raw';
import threeToFive from '../../../../scenarios/three-to-five.yaml?raw';
import zombieLeader from '../../../../scenarios/zombie-leader.yaml?raw';

export const EXAMPLES: Record<string, Record<string, string>> = {
  'Leaders fail': {
    'A leader crashes, then the network splits': firstSteps,
    'A crash in the middle of a broadcast loses nothing': leaderCrash,
    'One leader after another crashes': cascade,
    'Without a quorum nobody leads': belowQuorum,
    'A paused leader wakes with old beliefs': zombieLeader,
  },
  'Networks fail': {
    'Without quorums a partition splits the order': splitBrain,
    'With quorums the smaller side waits': splitBrainQuorum,
    'Only one node reaches both sides': bridge,
    'Links that work one way only': oneWayToLeader,
  },
  'Slow is worse than dead': {
    'The φ detector and pauses': detectorPausesPhi,
    'A fixed timeout and the same pauses': detectorPausesFixed,
    'A leader with a slow disk': slowDiskLeader,
  },
  'Memory and members': {
    'All nodes crash at once': powerCut,
    'A node forgets everything': amnesia,
    'A group grows from three to five': threeToFive,
    'A member lies': liar,
  },
  'Applications': {
    'A key-value store stays linearizable': keyValue,
    'A city: ambulances get green lights': city,
    'Conflicting greens without quorums and leases': conflictingGreens,
  },
};

/** Without the line that tells other editors where the schema is; the comment at the top is broken anew, to fit. */
export function forEditor(file: string): string {
  return file.replace(/^#.*\n#\n((?:# .*\n)*)/, (_, comment: string) =>
    comment.replace(/^# /gm, '').replace(/([^.])\n(?=.)/g, '$1 ').replace(/(.{1,46}|\S+)\s/g, '# $1\n'),
  );
}

export const FIRST = forEditor(firstSteps);

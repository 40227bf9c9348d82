/**
 * What the oil producers want to reach together. Jobs are counted in a survey, and the other figures follow from the
 * log.
 */
export const programme = {
  vision: 'Every press in Addis Ababa runs all year round, on seed that we buy together.',
  startsAt: '2025-05-01T00:00:00+03:00',
  endsAt: '2027-01-01T00:00:00+03:00',
  objectives: ['Buy seed at the price of a large buyer', 'Keep our word to each other'],
  targets: [
    { name: 'Members taking part', indicator: 'TAKING_PART', level: 'OUTPUT', value: '50' },
    { name: 'Members trained', indicator: 'TRAINED', level: 'OUTPUT', value: '40' },
    { name: 'Joint actions', indicator: 'JOINT_ACTIONS', level: 'OUTPUT', value: '6' },
    { name: 'Saved by acting together', indicator: 'SAVED', level: 'OUTCOME', value: '3000000' },
    { name: 'Commitments met', indicator: 'KEPT', level: 'OUTCOME', value: '95' },
    { name: 'Jobs', level: 'IMPACT', value: '400' },
  ],
};

const seed = { name: 'Buy seed for each season together', responsible: 'The purchase committee' };
const training = { name: 'Teach members to test the oil content of seed', responsible: 'Addis Ababa University' };

/** The joint action that the steering committee prepares. */
export const refinery = { name: 'Build a refinery together', responsible: 'The steering committee' };

/** Lists the plan's activities. The ids of the purchases are linked to the activity of buying seed. */
export const activitiesWith = (...purchases: readonly string[]) => [
  { ...seed, actionIds: purchases },
  training,
  refinery,
];

export const study = {
  hindrances: ['COORDINATION', 'COST'],
  strengths: ['Fifty presses within one hour of each other'],
  weaknesses: ['Seed of uneven quality', 'Presses stand still for half of the year'],
  opportunities: ['Shops ask for refined oil'],
  threats: ['Cheap palm oil from abroad'],
};

export const committee = {
  body: 'STEERING_COMMITTEE',
  seats: [
    { stakeholder: 'ENTERPRISES', name: 'Right Edible Oil Producers' },
    { stakeholder: 'EDUCATION', name: 'Addis Ababa University' },
    { stakeholder: 'AUTHORITIES', name: 'Ministry of Industry' },
  ],
};

/** What the steering committee decided, as its minutes say. */
export const decided = 'Members say who would take part in a refinery. The university compares three sites.';

export const university = { name: 'Addis Ababa University', institution: 'EDUCATION' };

/** What the university agrees to do. */
export const comparison = { task: 'Compare three sites for a refinery', dueAt: '2026-07-01T00:00:00+03:00' };

/** The first training. */
export const oilTest = {
  topic: 'How to test the oil content of seed',
  place: 'Addis Ababa University',
  heldAt: programme.startsAt,
  activity: training.name,
};

export const jobs = {
  name: 'Jobs',
  value: '312',
  method: 'A survey of all presses, by telephone',
  countedAt: programme.startsAt,
};

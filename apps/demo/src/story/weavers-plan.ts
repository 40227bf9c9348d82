// The weavers' plan, and what they report about it.
import { range } from 'es-toolkit';

const activity = (name: string, responsible: string, day: string) => ({
  name,
  responsible,
  dueAt: `${day}T00:00:00+03:00`,
});

const yarn = activity('Buy yarn together', 'The development agent', '2024-07-01');
const dyeing = activity('Teach dyeing with fast colours', 'The technical college', '2025-12-01');
const shop = activity('Open a shop in Arba Minch', 'The coordinator', '2025-10-01');

export const buyersTarget = 'Regular buyers';

export const weaversPlan = {
  vision: 'The weavers of our three villages buy and sell as one, without outside help.',
  startsAt: '2024-01-01T00:00:00+03:00',
  endsAt: '2027-01-01T00:00:00+03:00',
  objectives: ['Pay less for yarn and dyes', 'Sell directly to shops and hotels'],
  targets: [
    { name: 'Members taking part', indicator: 'TAKING_PART', level: 'OUTPUT', value: '22' },
    { name: 'Joint actions', indicator: 'JOINT_ACTIONS', level: 'OUTPUT', value: '20' },
    // This target is behind.
    { name: 'Members trained', indicator: 'TRAINED', level: 'OUTPUT', value: '22' },
    { name: 'Saved by acting together', indicator: 'SAVED', level: 'OUTCOME', value: '250000' },
    { name: buyersTarget, level: 'OUTCOME', value: '10' },
    { name: 'Jobs', indicator: 'JOBS', level: 'IMPACT', value: '45' },
  ],
  activities: [
    yarn,
    dyeing,
    shop,
    activity('Print a joint catalogue', 'Dorze Looms', '2026-04-11'),
    activity('Hand the buyers over to the coordinator', 'The development agent', '2026-10-01'),
  ],
};

export const endedActivities = [
  { on: '2024-06-24', activity: yarn.name, status: 'DONE' },
  { on: '2025-08-18', activity: shop.name, status: 'DROPPED' },
  { on: '2025-11-18', activity: dyeing.name, status: 'DONE' },
];

export const trainings = [
  { on: '2024-08-12', topic: 'Dyeing with fast colours', place: 'Dorze', activity: dyeing.name, members: range(4) },
  { on: '2025-11-17', topic: 'Dyeing with less water', place: 'Ezo', activity: dyeing.name, members: range(13, 16) },
  { on: '2026-02-16', topic: 'Pricing an order', place: 'Chencha', members: range(7, 10) },
];

export const buyersByDay = { '2024-01-02': 2, '2024-09-30': 3, '2025-03-31': 5, '2025-09-30': 7, '2026-03-30': 9 };

export const reportedYears = [2023, 2024, 2025];
export const reportingMembers = range(0, 16, 2);

/** The workshops grow from year to year, and take up more good practices. */
export function describeYear(member: number, year: number) {
  const growth = reportedYears.indexOf(year);
  const size = member % 3;
  const jobs = 2 + size + growth;
  return {
    jobs,
    women: 1 + growth,
    young: size,
    sales: { amount: String(jobs * (60_000 + 4_000 * growth)), currency: 'ETB' },
    practices: ['NO_CHILD_LABOUR', 'SAFE_CHEMICALS', 'SAVING_WATER'].slice(0, size + growth),
  };
}

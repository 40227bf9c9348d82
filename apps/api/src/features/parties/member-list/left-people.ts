// An import that was cut off may have entered a member and its person, but not the mandate that links them.
// This file finds such a person who was left over, so that the next import does not enter them again.
import type { ReadModels } from '@jointly/installation';
import { groupBy } from '@jointly/kernel';
import { eventAt } from '../../../core/queries/event-at';

const fields = ['name', 'phone', 'otherPhones', 'email', 'sex', 'yearOfBirth'] as const;
type Details = Readonly<Partial<Record<(typeof fields)[number], string | null>>>;

/** A member or a person in the register. `since` is the number of the event that entered it. */
interface Entry {
  readonly id: string;
  readonly since: number;
}

/**
 * Returns the id of the left-over person with these details who was entered for this member. Each person is returned
 * only once.
 */
export type TakeLeftPerson = (member: Entry, details: Details) => string | undefined;

const detailsKey = (details: Details): string => JSON.stringify(fields.map((field) => details[field] ?? null));

/**
 * Loads the people without a mandate, and returns the function that finds a left-over person among them. Only a person
 * who was entered by the same request as the member counts, so that no namesake gets the mandate.
 */
export async function loadLeftoverPersonFinder(
  people: ReadonlyMap<string, Details>,
  models: ReadModels,
): Promise<TakeLeftPerson> {
  const withoutMandate = await models.directory.peopleWithoutMandate();
  const byDetails = groupBy(withoutMandate, ({ id }) => detailsKey(people.get(id) ?? {}));
  const takenPeople = new Set<Entry>();
  const readRequestId = ({ since }: Entry) => eventAt(since, models).event.metadata.correlationId;
  return (member, details) => {
    const peopleWithSameDetails = byDetails.get(detailsKey(details)) ?? [];
    const leftoverPerson = peopleWithSameDetails.find(
      (person) => !takenPeople.has(person) && readRequestId(person) === readRequestId(member),
    );
    if (leftoverPerson) takenPeople.add(leftoverPerson);
    return leftoverPerson?.id;
  };
}

import { graphql } from '../../../api/graphql';
import type { Ask, Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { question } from '../../../forms/questions';
import { toForm } from '../../../forms/requests';
import { unclear } from '../../../texts/typed';
import { isCoordinator } from '../../../visit';
import { listDoubtfulNames, readNames } from './read-names';

const document = graphql(`
  query KnownNames($members: [ListedMemberInput!]!) {
    memberListChanges(members: $members) {
      outcome
      enterprises {
        name
      }
    }
  }
`);

/** A longer list is imported, which shows its progress. */
const mostNames = 300;
const longestName = 200;

/** Turns the box `names` into the mutation's list. A member that is typed again keeps its spelling. */
export const sendNames: Check = async (form, visit) => {
  if (!form.has('names') || !isCoordinator(visit)) return form;
  const text = readText(form, 'names');
  const names = text.length > mostNames * longestName ? [] : readNames(text);
  if (names.length === 0 || names.length > mostNames || names.some(({ length }) => length > longestName))
    return { ...unclear('NAME_PER_LINE', { most: `${mostNames}`, letters: `${longestName}` }), path: 'names' };
  const { memberListChanges } = await visit.query(document, { members: names.map((name) => ({ name })) });
  const members = names.map((name, index) => {
    const change = memberListChanges?.[index];
    const known = change?.enterprises[0];
    if (known) return { name: known.name ?? name };
    // Repeats are gone by now, so this name only resembles another one in the box.
    return change?.outcome === 'UNCLEAR' ? { name, isNew: 'true' } : { name };
  });
  const otherFields = [...form].filter(([field]) => field !== 'names');
  return toForm([...otherFields, ['packed.members', JSON.stringify(members)]]);
};

export const askAboutDoubtfulNames: Ask = (form, visit) => {
  if (!isCoordinator(visit)) return [];
  const names = listDoubtfulNames(readText(form, 'names')).slice(0, 5).join(' · ');
  return names ? [question('DOUBTFUL_NAMES', names, { names }, 'names')] : [];
};

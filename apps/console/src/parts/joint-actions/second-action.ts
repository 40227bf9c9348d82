// Asks before a joint action is opened beside a running one with nearly the same title.
import { graphql } from '../../api/graphql';
import type { Ask } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { question } from '../../forms/questions';

const document = graphql(`
  query RunningActions($type: String!) {
    jointActions(types: [$type], stages: [PREPARING, GATHERING, RUNNING], first: 20) {
      nodes {
        id
        title
      }
    }
  }
`);

/** The letters and digits of a title, without case and accents. */
export const simplify = (title: string): string =>
  title
    .normalize('NFD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** A typing mistake changes this many letters in a row at most. */
const mostMistyped = 2;

/** Shorter titles count as the same only if they are equal. */
const shortestWithMistake = 6;

const keepDigits = (text: string): string => text.replace(/\D/g, '');

/**
 * Whether two titles are equal except for case, accents, punctuation and one typing mistake. Titles with different
 * numbers, such as "Week 12" and "Week 13", never count as the same.
 */
export function isNearlySame(title: string, otherTitle: string): boolean {
  const simple = simplify(title);
  const otherSimple = simplify(otherTitle);
  const shorter = simple.length <= otherSimple.length ? simple : otherSimple;
  const longer = shorter === simple ? otherSimple : simple;
  if (shorter === longer) return true;
  if (keepDigits(shorter) !== keepDigits(longer) || shorter.length < shortestWithMistake) return false;
  // The titles are compared up to their first difference, and again after the letters that may be mistyped.
  let commonPrefixLength = 0;
  while (shorter[commonPrefixLength] === longer[commonPrefixLength]) commonPrefixLength++;
  const restAfterMistake = longer.slice(commonPrefixLength + mostMistyped);
  return shorter.endsWith(restAfterMistake);
}

export const askAboutSecondAction =
  (type: string): Ask =>
  async (form, { query }) => {
    if (form.has('isCorrection')) return [];
    const field = readText(form, 'title') ? 'title' : 'item.name';
    const { jointActions } = await query(document, { type });
    const similarAction = jointActions?.nodes.find(({ title }) => isNearlySame(title, readText(form, field)));
    return similarAction ? [question('REPEATED_ACTION', similarAction.id, { title: similarAction.title }, field)] : [];
  };

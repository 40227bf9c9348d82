// Checks the form in which a coordinator says which member and person each request to join is for, and turns it into
// the input of `matchJoinRequests`. Row 3 of the form has the tick box `each.matches.3.`, and the choices
// `each.matches.3.enterpriseId` and `each.matches.3.personId`.
import type { Check, FormDeclaration } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';
import { toForm } from '../../../forms/requests';
import { unclear } from '../../../texts/typed';

/** The value of the options "New member" and "Somebody else". */
export const newChoice = 'new';

const choicePattern = /^(each\.matches\.\d+\.)(enterpriseId|personId)$/;

/** Refuses a ticked row in which nothing is chosen. The API takes a new member or person as an absent id. */
export const readMatches: Check = (sentForm) => {
  const form = toForm([...sentForm]);
  for (const name of sentForm.keys()) {
    const [, row, field] = choicePattern.exec(name) ?? [];
    if (!row || !form.has(row)) continue;
    const value = readText(form, name);
    if (value === '') return refuse('CHOICE_NEEDED', name);
    if (value !== newChoice) continue;
    form.delete(name);
    if (field === 'personId') form.set(`${row}isNewPerson`, 'true');
  }
  return [...form.keys()].some((name) => /^each\.matches\.\d+\.$/.test(name)) ? form : refuse('NOTHING_TICKED', null);
};

/** The usual texts of these refusals were written for other forms, so this form shows texts of its own. */
const codesOfRefusals = {
  ALREADY_A_MEMBER: 'JOIN_FIRM_EXISTS',
  ALREADY_DECIDED: 'JOIN_REFUSED_BY_FIRM',
  NOT_FOUND: 'JOIN_REQUEST_CHANGED',
} as const;

export const rewordMatch: NonNullable<FormDeclaration['reword']> = (refusal) => {
  const code =
    Object.hasOwn(codesOfRefusals, refusal.code) && codesOfRefusals[refusal.code as keyof typeof codesOfRefusals];
  return code ? { ...refusal, ...unclear(code, {}) } : refusal;
};

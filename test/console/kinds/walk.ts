// Plays a joint action with nothing but the forms that its page offers to each person.
import { paper, type Page } from '../driver';
import { fieldsIn, type Element } from '../driver/dom';
import { chosenFiles } from '../driver/form';
import type { HttpPage } from '../driver/http-page';
import { approvePayments, tickPayments } from '../short-ways/payments';

/** What people type. Each key is a pattern for `<mutation> <field>`. Other required fields get a default. */
export type Answers = Readonly<Record<string, string>>;

export interface Walk {
  readonly address: string;
  /** The pages of the people, by their names. */
  readonly officers: Readonly<Record<string, Page>>;
  readonly members: Readonly<Record<string, Page>>;
  readonly answers: Answers;
  /** Whether people also send each form of the menus once, before what is due. */
  readonly isCurious: boolean;
  isAtEnd(): Promise<boolean>;
}

/** These would end the story early, undo what it needs, or make it wait for a day. */
const endsStory = /^(cancel|callOff|retire|withdraw|decline|void|endCampaign|decide|correctFundingTarget)/;

const cashSheet = { ...paper, buffer: Buffer.from('%PDF-1.7 a cash sheet') };

const maxRounds = 40;

const selectAll = (page: Page, selector: string): Element[] => [...(page as HttpPage).root.querySelectorAll(selector)];
const mutationOf = (form: Element): string => fieldsIn(form).find(({ name }) => name === 'do')!.value;
const formsOn = (page: Page): Element[] =>
  selectAll(page, 'main form').filter((form) => fieldsIn(form).some(({ name }) => name === 'do'));

/** For answers that must differ each time, such as the name of a new buyer. */
let lastNumber = 0;

/** Gives a required field some valid value, unless it has one. */
function fillWithDefault(form: Element, field: Element): void {
  if (field.type === 'radio') {
    const isGroupAnswered = [...form.querySelectorAll(`[name="${field.name}"]:checked`)].length > 0;
    if (!isGroupAnswered) field.checked = true;
    return;
  }
  if (field.value) return;
  if (field.type === 'file') chosenFiles.set(field, [paper]);
  else if (field.localName === 'select') [...field.options].at(-1)!.selected = true;
  else if (field.type === 'date') field.value = '2026-03-01';
  else if (field.type === 'datetime-local') field.value = '2026-03-01T10:00';
  else field.value = field.hasAttribute('inputmode') ? '10' : 'Any';
}

function findAnswer(answers: Answers, form: Element, field: Element): string | undefined {
  const question = `${mutationOf(form)} ${field.name}`;
  return Object.entries(answers).find(([pattern]) => new RegExp(pattern).test(question))?.[1];
}

function fillIn(form: Element, answers: Answers): void {
  for (const field of fieldsIn(form).filter(({ type }) => type !== 'hidden' && type !== 'submit')) {
    const answer = findAnswer(answers, form, field);
    if (answer !== undefined) field.value = answer.replace('{number}', () => `${++lastNumber}`);
    else if (field.hasAttribute('required')) fillWithDefault(form, field);
  }
}

/** Fills in a form and sends it. Returns the refusals that the page then shows. */
async function submit(page: Page, form: Element, answers: Answers): Promise<string[]> {
  fillIn(form, answers);
  const [button] = form.querySelectorAll('button');
  await (page as HttpPage).submit(form, button);
  // This button only asks for the price. The form is then shown again.
  const again = button?.name === 'ask' && formsOn(page).find((shown) => mutationOf(shown) === mutationOf(form));
  if (again) return submit(page, again, answers);
  // Both officers enter the same figures, and the second one says that this is another entry.
  const alerts = await page.getByRole('alert').allTextContents();
  const [tick] = selectAll(page, 'input[name="agreed"]');
  const confirmation = tick?.closest('form');
  if (!tick || !confirmation || !alerts.join().includes('may be recorded already')) return alerts;
  tick.checked = true;
  const [save] = confirmation.querySelectorAll('button');
  await (page as HttpPage).submit(confirmation, save);
  return page.getByRole('alert').allTextContents();
}

/** Opens the first form of the page's menus and buttons that is new and does not end the story. */
async function openNewForm(page: Page, isNew: (mutation: string) => boolean): Promise<Element | undefined> {
  for (const link of selectAll(page, 'main a[href*="form="]:not(.danger)')) {
    const address = new URL(link.getAttribute('href') ?? '', page.url());
    const mutation = address.searchParams.get('form') ?? '';
    // The text for the members' group is only copied, so it has no form to send.
    if (mutation === 'tellGroup' || !isNew(mutation) || endsStory.test(mutation)) continue;
    await page.goto(address.href);
    return formsOn(page)[0];
  }
  return undefined;
}

/**
 * Lets people take turns until the joint action is at its end. In each round, every officer opens the page and sends
 * its first open form. If no officer has one, the members take their turns.
 * It fails if a form is refused, or if nobody has anything to do before the end.
 * @returns what was done, each as "<name> <mutation>"
 */
export async function walk({ address, officers, members, answers, isCurious, isAtEnd }: Walk): Promise<string[]> {
  const done: string[] = [];
  const takeTurn = async (name: string, page: Page): Promise<void> => {
    await page.goto(address);
    const isNew = (mutation: string) => !done.includes(`${name} ${mutation}`);
    const openedForm = isCurious ? await openNewForm(page, isNew) : undefined;
    // A member's answer stays open for changes. An officer's step must not.
    const mayRepeat = (form: Element) => name in officers || mutationOf(form) === 'decide';
    const isDue = (form: Element) =>
      !/^withdraw/.test(mutationOf(form)) && (mayRepeat(form) || isNew(mutationOf(form)));
    const form = openedForm ?? formsOn(page).find(isDue);
    const [paymentsLink] = selectAll(page, '.card:has(> header .badge) a.btn[href*="/money/"]');
    if (form) {
      done.push(`${name} ${mutationOf(form)}`);
      expect({ done, refused: await submit(page, form, answers) }).toEqual({ done, refused: [] });
    } else if (paymentsLink) {
      const approves = paymentsLink.getAttribute('href')!.includes('/confirm/');
      done.push(`${name} ${approves ? 'decide' : 'enterPayments'}`);
      await (approves ? approvePayments(page) : tickPayments(page, { paper: cashSheet }));
    }
  };
  const takeTurns = async (people: Walk['members']): Promise<boolean> => {
    const before = done.length;
    for (const [name, page] of Object.entries(people)) await takeTurn(name, page);
    return done.length > before;
  };
  await takeTurns(members);
  for (let round = 0; round < maxRounds; round++) {
    if (await isAtEnd()) return done;
    if (!(await takeTurns(officers)) && !(await takeTurns(members))) break;
  }
  throw new Error(`The pages do not lead to the end. People did this:\n${done.join('\n')}`);
}

// Plays a joint action with nothing but the forms that its page offers to each person.
import { paper, type Page } from '../driver';
import { fieldsIn, type Element } from '../driver/dom';
import { chosenFiles } from '../driver/form';
import type { HttpPage } from '../driver/http-page';

/** What people type, by patterns of `<mutation> <field>`. Other required fields get a word, a figure or a day. */
export type Answers = Readonly<Record<string, string>>;

export interface Walk {
  readonly address: string;
  /** The pages of the people, by their names. */
  readonly officers: Readonly<Record<string, Page>>;
  readonly members: Readonly<Record<string, Page>>;
  readonly answers: Answers;
  /** Whether people also send each folded form once, before what is due. */
  readonly isCurious: boolean;
  isAtEnd(): Promise<boolean>;
  /** Records and approves the payments of the list to which the next step leads. */
  pay(list: string): Promise<void>;
}

/** These would end the story early, or undo what it needs. */
const endsStory = /^(cancel|callOff|retire|withdraw|decline|void|endCampaign|decide)/;

const mostRounds = 40;

const all = (page: Page, selector: string): Element[] => [...(page as HttpPage).root.querySelectorAll(selector)];
const mutationOf = (form: Element): string => fieldsIn(form).find(({ name }) => name === 'do')!.value;
const isFolded = (form: Element): boolean => form.closest('details:not([open])') !== null;
const formsOn = (page: Page): Element[] =>
  all(page, 'main form').filter((form) => fieldsIn(form).some(({ name }) => name === 'do'));

/** For answers that must differ each time, such as the name of a new buyer. */
let lastNumber = 0;

function fillIn(form: Element, answers: Answers): void {
  for (const field of fieldsIn(form).filter(({ type }) => type !== 'hidden' && type !== 'submit')) {
    const [, answer] =
      Object.entries(answers).find(([key]) => new RegExp(key).test(`${mutationOf(form)} ${field.name}`)) ?? [];
    if (answer !== undefined) field.value = answer.replace('{number}', () => `${++lastNumber}`);
    else if (field.type === 'radio' && field.hasAttribute('required'))
      field.checked ||= [...form.querySelectorAll(`[name="${field.name}"]:checked`)].length === 0;
    else if (!field.hasAttribute('required') || field.value) continue;
    else if (field.type === 'file') chosenFiles.set(field, [paper]);
    else if (field.localName === 'select') [...field.options].at(-1)!.selected = true;
    else if (field.type.startsWith('date')) field.value = field.type === 'date' ? '2026-03-01' : '2026-03-01T10:00';
    else field.value = field.hasAttribute('inputmode') ? '10' : 'Any';
  }
}

/** The refusals that the page shows after the form was sent. */
async function submit(page: Page, form: Element, answers: Answers): Promise<string[]> {
  fillIn(form, answers);
  const [button] = form.querySelectorAll('button');
  await (page as HttpPage).submit(form, button);
  // This button only asks for the price. The form is then shown again.
  const again = button?.name === 'ask' && formsOn(page).find((one) => mutationOf(one) === mutationOf(form));
  if (again) return submit(page, again, answers);
  // Both officers enter the same figures, and the second one says that this is another entry.
  const alerts = await page.getByRole('alert').allTextContents();
  const [tick] = all(page, 'input[name="agreed"]');
  const asked = tick?.closest('form');
  if (!tick || !asked || !alerts.join().includes('may be recorded already')) return alerts;
  tick.checked = true;
  const [save] = asked.querySelectorAll('button');
  await (page as HttpPage).submit(asked, save);
  return page.getByRole('alert').allTextContents();
}

/**
 * In each round, the officers open the page and send its first open form; members do if there is none. It fails if a form is refused, or if nobody has
 * anything to do before the end. Resolves to what was done, as "<name> <mutation>".
 */
export async function walk({ address, officers, members, answers, isCurious, isAtEnd, pay }: Walk): Promise<string[]> {
  const done: string[] = [];
  const takeTurn = async (name: string, page: Page): Promise<void> => {
    await page.goto(address);
    const isNew = (form: Element) => !done.includes(`${name} ${mutationOf(form)}`);
    const forms = formsOn(page);
    const rare = isCurious && forms.find((form) => isFolded(form) && isNew(form) && !endsStory.test(mutationOf(form)));
    // A member's answer stays open for changes. An officer's step must not.
    const mayRepeat = (form: Element) => name in officers || mutationOf(form) === 'decide';
    const isDue = (form: Element) =>
      !isFolded(form) && !/^withdraw/.test(mutationOf(form)) && (mayRepeat(form) || isNew(form));
    const form = rare || forms.find(isDue);
    const [link] = all(page, '.card:has(> header .badge) a.btn[href*="/money/"]');
    if (form) {
      done.push(`${name} ${mutationOf(form)}`);
      expect({ done, refused: await submit(page, form, answers) }).toEqual({ done, refused: [] });
    } else if (link) {
      done.push(`${name} enterPayments`);
      await pay(link.getAttribute('href')!.split('/').at(-1)!);
    }
  };
  const takeTurns = async (people: Walk['members']): Promise<boolean> => {
    const before = done.length;
    for (const [name, page] of Object.entries(people)) await takeTurn(name, page);
    return done.length > before;
  };
  await takeTurns(members);
  for (let round = 0; round < mostRounds; round++) {
    if (await isAtEnd()) return done;
    if (!(await takeTurns(officers)) && !(await takeTurns(members))) break;
  }
  throw new Error(`The pages do not lead to the end. People did this:\n${done.join('\n')}`);
}

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema } from 'graphql';
import { hasForm } from './mutations';

const root = join(__dirname, '../../../..');
const schema = buildSchema(readFileSync(join(root, 'schema.graphql'), 'utf8'));

/** The mutations that no page offers, by the reason. Remove a name when a page offers it. */
const withoutPage: Readonly<Record<string, string>> = {
  'The operator of the installation does this, and has no pages': 'createAssociation',
  'For programs that sign in with tokens; in the pages, two officers hand out codes': 'giveOwnSignInCode',
  'The pages do the same with a list of one, or with a file': 'registerEnterprise importPriceList',
  'The pages have one form for both, with the book’s own categories': 'enterExpense enterIncome',
  'The pages enter a person together with a role or a mandate': 'registerPerson',
  'The preview of a list does this by itself': 'rememberListChoices',
  'A use is billed by itself when its review period ends': 'billBooking',
  'It keeps a law for many consortia; in the pages, founders write its rules into their statutes': 'writeRulePack',
};

it('Every mutation has a form, or is closed to browsers and listed with the reason', () => {
  const closed = Object.keys(schema.getMutationType()!.getFields()).filter((name) => !hasForm(name));
  const listed = Object.values(withoutPage).flatMap((names) => names.split(' '));
  expect(closed.sort()).toEqual(listed.sort());
});

it('The list of forms is what `npm run generated` writes from the pages and the schema', () => {
  const written = execFileSync(process.execPath, ['apps/console/write-forms.mjs', '--print'], { cwd: root });
  expect(readFileSync(join(__dirname, 'forms.generated.ts'), 'utf8')).toBe(written.toString());
}, 60_000);

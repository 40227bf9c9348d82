import { readFileSync } from 'node:fs';
import { translatorFor } from '@jointly/languages';
import { hasForm } from '../../api/mutations';
import type { Books } from '../../parts/joint-actions/books';
import { visitBy } from '../../shown-pages.fixture';
import { destinations } from './destinations';
import { findMatches } from './match';
import { listOffers } from './offered';

function find(roles: string[], text: string, language = 'en', books: Books = []): string[] {
  const t = translatorFor(language);
  return findMatches(t, text, listOffers(visitBy(roles, undefined, { t }), books)).map(({ href }) => href);
}

it.each([
  ['en', 'Write-off', 'money/receive'],
  ['en', 'bad debts', 'money/receive'],
  ['en', 'How do I close the year?', 'money/close-year'],
  ['en', 'year-end closing', 'money/close-year'],
  ['en', 'refund', 'money/pay'],
  ['en', 'new member', 'members/new'],
  ['fr', "cloturer l'annee", 'money/close-year'],
  ['fr', 'remboursement', 'money/pay'],
  ['es', 'cierre del ejercicio', 'money/close-year'],
  ['es', 'condonar una deuda', 'money/receive'],
])('In %s, "%s" leads a coordinator to %s, and an inspector nowhere', (language, text, path) => {
  expect(find(['COORDINATOR'], text, language)[0]).toBe(path);
  expect(find(['INSPECTOR'], text, language)).toEqual([]);
});

it.each(['the', 'e', '?', '9,360', 'Abebe'])('"%s" finds no page', (text) => {
  expect(find(['COORDINATOR'], text)).toEqual([]);
});

it.each([
  ['correct code', 'Correct the code or title of a round'],
  ['wrong member', 'Move a basket to another member'],
  ['rename association', 'Rename the association'],
  ['rename supplier', 'Suppliers'],
  ['shop price', 'Correct the shop price of an article'],
  ['reopen requests', 'Move a purchase’s dates or reopen its requests'],
  ['correct equipment price', 'Change the prices of equipment'],
  ['typo', 'Correct or reverse a payment'],
])('Where joint actions are in use, "%s" finds "%s"', (text, title) => {
  const visit = visitBy(['COORDINATOR'], undefined, {
    sections: ['rounds', 'purchases', 'equipment'].map((page) => ({ page })),
  });
  expect(findMatches(visit.t, text, listOffers(visit, []))[0]?.title).toBe(title);
});

it('The treasurer of a consortium is led to its book only', () => {
  const books: Books = [
    { id: 'consortium_1', title: 'Oil', phase: 'ACTIVE', viewerRoles: ['TREASURER'] },
    { id: 'consortium_2', title: 'Soap', phase: 'ACTIVE', viewerRoles: [] },
  ];
  expect(find([], 'close the year', 'en', books)).toEqual(['money/consortium_1/close-year']);
});

it('No step is offered to a role that may not send its mutation', () => {
  const lines = readFileSync('docs/reference/permissions.md', 'utf8').split('\n');
  const rows = lines.map((line) => line.split('|').map((cell) => cell.trim()));
  const headings = rows.find((row) => row.length > 10)!.map((heading) => heading.toUpperCase().replace(' ', '_'));
  const steps = destinations.flatMap(({ name, users }) => {
    const row = hasForm(name) ? rows.find((cells) => cells[1] === `\`${name}\``) : undefined;
    return row
      ? users.map((user) => ({ name, user, mark: row[headings.indexOf(user === 'MEMBER' ? 'DELEGATE' : user)] }))
      : [];
  });
  expect(steps.length).toBeGreaterThan(50);
  // The table has no tick for `reportPayment`, which a member may send only for a bill of its own.
  expect(steps.filter(({ mark }) => mark !== '✓').map(({ name }) => name)).toEqual(['reportPayment']);
});

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Type } from '@sinclair/typebox';
import { defineEvent, EventRegistry, moneySchema, optional, personal, described } from '@jointly/kernel';
import { allCommands, allEvents, RegisterDemand } from '@jointly/domain';

import { eventCatalogue } from './event-catalogue';
import { readEventOrigins } from './origins';

const root = join(__dirname, '../../../..');

describe('The event catalogue', () => {
  it('is what docs/reference/events.md says (if it is not: npm run generated)', () => {
    const all = new EventRegistry(allEvents).all();
    const page = eventCatalogue(all, allCommands, readEventOrigins(join(root, 'test/storage/golden-events')));
    expect(readFileSync(join(root, 'docs/reference/events.md'), 'utf8')).toBe(page);
  });

  it('says who may cause each event, and describes choices, money, optional and personal fields', () => {
    const Paid = defineEvent('Paid', 'Somebody paid.', {
      payer: Type.String(),
      name: described(personal(Type.String(), 'payer'), 'As on the slip.'),
      amount: moneySchema,
      how: Type.String({ pattern: '^(CASH|BANK_TRANSFER)$' }),
      days: optional(Type.Array(Type.Integer({ minimum: 1, maximum: 7 }))),
      by: Type.Union([Type.Object({ kind: Type.Literal('SELF') }), Type.Object({ note: optional(Type.String()) })]),
    });
    expect(eventCatalogue([Paid], [RegisterDemand], { Paid: { command: 'RegisterDemand', category: 'account' } }))
      .toContain(`## Paid

Somebody paid. (Version 1.)

Command: \`RegisterDemand\` (delegate). Stream: \`account\`.

- \`payer\`: text
- \`name\`: text, personal (of \`payer\`). As on the slip.
- \`amount\`: money
- \`how\`: one of \`CASH\`, \`BANK_TRANSFER\`
- \`days\` (optional): list of whole number from 1 to 7
- \`by\`: { \`kind\` \`SELF\` } or { \`note\` (optional) text }
`);
  });
});

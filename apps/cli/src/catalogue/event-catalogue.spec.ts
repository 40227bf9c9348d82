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
    expect(eventCatalogue([Paid], [RegisterDemand], { Paid: { command: 'RegisterDemand', category: 'account' } }, []))
      .toContain(`## Stream \`account\`

### Paid

Somebody paid.

Command: \`RegisterDemand\` (delegate).

- \`payer\`: text
- \`name\`: text, personal (of \`payer\`). As on the slip.
- \`amount\`: money
- \`how\`: one of \`CASH\`, \`BANK_TRANSFER\`
- \`days?\`: list of integer (1..7)
- \`by\`: { \`kind\` \`SELF\` } or { \`note?\` text }
`);
  });

  it('links to a shape with the subject of each use, and spells out what differs from it', () => {
    const paper = (subject: string, maxLength = 9) =>
      Type.Object({ uri: personal(Type.String({ maxLength }), subject) });
    const Signed = defineEvent('Signed', 'Somebody signed.', {
      buyer: Type.String(),
      papers: Type.Array(paper('buyer')),
      longer: paper('buyer', 10),
    });
    const shapes = [{ name: 'Paper', schema: paper('seller') }];
    const page = eventCatalogue([Signed], [], { Signed: { category: 'sale' } }, shapes);
    expect(page).toContain('- `papers`: list of [Paper](#paper) (of `buyer`)\n');
    expect(page).toContain('- `longer`: { `uri` text (0..10), personal (of `buyer`) }\n');
    expect(page).toContain('### Paper\n\n- `uri`: text (0..9), personal\n');
  });
});

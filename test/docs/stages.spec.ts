import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { assertEnumType, buildSchema } from 'graphql';

const root = resolve(__dirname, '../..');
const schema = buildSchema(readFileSync(resolve(root, 'schema.graphql'), 'utf8'));

/** The enums that each page in docs/domain draws, in the order of its diagrams. */
const enumsByPage = {
  'bulk-purchase': ['BulkPurchasePhase'],
  campaign: ['CampaignPhase'],
  consortium: ['ConsortiumPhase'],
  'joint-sale': ['JointSalePhase'],
  'order-round': ['OrderRoundPhase'],
  programme: ['ClusterStage'],
  'quality-mark': ['MarkStanding'],
  'recorded-action': ['RecordedActionPhase'],
  'shared-asset': ['AssetPhase', 'BookingStatus'],
};

function stagesInEnum(name: string): Set<string> {
  const values = assertEnumType(schema.getType(name)).getValues();
  return new Set(values.map((value) => value.name));
}

function stagesInDiagram(diagram: string): Set<string> {
  const arrows = [...diagram.matchAll(/(\S+) --> ([^\s:]+)/g)];
  const ends = arrows.flatMap((arrow) => arrow.slice(1));
  return new Set(ends.filter((end) => end !== '[*]'));
}

describe('The manual’s diagrams of stages', () => {
  it.each(Object.entries(enumsByPage))('show in %s exactly the values of %j', (page, enums) => {
    const text = readFileSync(resolve(root, `docs/domain/${page}.md`), 'utf8');
    const diagrams = text.match(/```mermaid[^`]+/g) ?? [];
    expect(diagrams.map(stagesInDiagram)).toEqual(enums.map(stagesInEnum));
  });

  it('cover every kind of joint action', () => {
    const kinds = readdirSync(resolve(root, 'libs/domain/src/kinds'));
    expect(kinds.filter((kind) => !(kind in enumsByPage))).toEqual([]);
  });
});

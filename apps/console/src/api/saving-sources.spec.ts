import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, parse, TypeInfo, visit, visitWithTypeInfo } from 'graphql';
import '../pages';
import { documents } from './graphql';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));

/** These types add up result lines. */
const ofResults =
  /^(ResultRow|TracedSaving|ActionResult|AnnualStatement|ConsortiumYear|Cluster|Group|QuarterTotals|Waiting)/;

/** Each of these is another figure, and pages say so. */
const otherFigures = {
  forecasts: ['Basket', 'BasketDraft', 'RoundBilling', 'RoundOrder', 'StageSaving'],
  asEntered: ['ListedAction', 'RecordShare', 'RecordedAction', 'RecordedPart', 'RecordedVersion'],
  byBaseline: ['BaselineCheck', 'MemberSavings', 'SavingPart'],
};

function listTypesWithSaving(document: string): string[] {
  const types = new TypeInfo(schema);
  const names: string[] = [];
  const visitor = visitWithTypeInfo(types, {
    Field({ name }) {
      if (/saved$|saving(OnGoods)?$|^gain(ed)?$/i.test(name.value)) names.push(String(types.getParentType()));
    },
  });
  visit(parse(document), visitor);
  return names;
}

it('The pages of all kinds take what was saved or gained from the results', () => {
  const otherTypes = documents.flatMap(listTypesWithSaving).filter((name) => !ofResults.test(name));
  expect(new Set(otherTypes)).toEqual(new Set(Object.values(otherFigures).flat()));
});

// The compiler can't compare the kernel's table of kinds with what the catalogue and the API's modules register.
import 'reflect-metadata';
import '../app.module';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assertInterfaceType, buildSchema } from 'graphql';
import { allAggregates } from '@jointly/domain';
import { jointActionKindSchema } from '@jointly/indicators';
import { actionKinds, actionKindTable } from '@jointly/kernel';
import { kindOf } from '../features/joint-actions/kinds';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));
const entries = Object.values(actionKindTable);

describe('The table of kinds', () => {
  it.each(actionKinds)('has the category, prefix, id field and type that %s is registered with', (kind) => {
    const { prefix, idField, typeName } = actionKindTable[kind];
    const { type, targets } = kindOf(`${prefix}_1`);
    const [mainTarget] = targets;
    expect([type, mainTarget?.id, mainTarget?.aggregate.category]).toEqual([typeName, idField, kind]);
    expect(allAggregates.map(({ category }) => category)).toContain(kind);
  });

  it('has every type of joint action in the API', () => {
    const types = schema.getPossibleTypes(assertInterfaceType(schema.getType('JointAction')));
    expect(new Set(entries.map(({ typeName }) => typeName))).toEqual(new Set(types.map(({ name }) => name)));
  });

  it('has every value of the enum JointActionKind', () => {
    expect(entries.flatMap(({ enumValue }) => enumValue ?? [])).toEqual(Object.keys(jointActionKindSchema.words));
  });
});

// The fields of a rule pack: what the law of a country requires of a consortium’s statutes.
import { Type, type Static } from '@sinclair/typebox';
import { named, optional, described } from '@jointly/kernel';
import { nameSchema, nonEmptyListSchema, objectSchema } from '../../../framework/schemas';
import { statutesRuleSchema } from '../../../book-owner/schemas';

const year = Type.Integer({ minimum: 1000, maximum: 9999, must: 'be a year' });

const lawRuleSchema = named(
  'LawRule',
  'What a law requires of statutes, with its source.',
  objectSchema({
    ...statutesRuleSchema.properties,
    source: described(nameSchema, 'The law, and whether its own text was read.'),
    startsAt: described(year, 'The year from which it is valid.'),
    expiresAt: optional(year, 'When another law replaced it. The new law’s rules are not known here.'),
  }),
);

export const packFields = {
  name: described(nameSchema, 'The kind of consortium that it applies to.'),
  rules: described(
    nonEmptyListSchema(lawRuleSchema, 100),
    'Its rules. The founders write the rules for which there is no source.',
  ),
};

export const packSchema = objectSchema(packFields);
export type RulePack = Static<typeof packSchema>;

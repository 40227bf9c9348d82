// Rule packs say what a law requires of statutes. Some are built in, and associations can add others.
import { pick } from 'es-toolkit';
import {
  defineCommand,
  defineEvent,
  defineIdKind,
  recordWithId,
  type Aggregate,
  type EventOf,
  type StreamState,
} from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../../authority';
import { withAssociation } from '../../../framework/lookups';
import { idSchema } from '../../../framework/schemas';
import { rulePackStream } from '../../../framework/streams';
import { laws } from './laws';
import { packFields, packSchema, type RulePack } from './schema';
import type { Absent } from '../../../framework/existing';

export const RulePackWritten = defineEvent(
  'RulePackWritten',
  'A coordinator recorded what a law, or the association’s own custom, requires of statutes.',
  { rulePackId: idSchema, ...packFields },
);

export const rulePackEvents = [RulePackWritten] as const;
export type RulePackEvent = EventOf<typeof rulePackEvents>;

export type RulePackState = Absent | (RulePack & { readonly status: 'WRITTEN' });

/** The id of the rule pack that this command writes. */
export const newRulePackId = defineIdKind('rules');

export const WriteRulePack = defineCommand<RulePack, RulePackState, AssociationLookups, RulePackEvent>({
  type: 'WriteRulePack',
  description:
    'A coordinator records what a law that is not listed here requires of statutes, rule by rule. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id }) => rulePackStream(association, newRulePackId(id)),
  lookups: withAssociation,
  input: packSchema,
  policies: [requiresRole('COORDINATOR')],
  decide: recordWithId('RulePackWritten', 'rulePackId', newRulePackId),
});

export const rulePack: Aggregate<RulePackState, RulePackEvent> = {
  category: 'rulePack',
  initial: { status: 'ABSENT' },
  evolve: (_absent, { data: { name, rules } }) => ({ status: 'WRITTEN', name, rules }),
  commands: [WriteRulePack],
};

export type PackLookups = { readonly pack: StreamState<RulePackState> };

/** Finds a built-in rule pack, or one that the association wrote. */
export function findRulePack(id: string | undefined, { state }: PackLookups['pack']): RulePack | undefined {
  const law = laws.find((builtIn) => builtIn.id === id);
  return law ?? (state.status === 'WRITTEN' ? state : undefined);
}

/** Lists the rules of a rule pack as a consortium stores them: without their sources and years. */
export const listLegalLimits = (id: string | undefined, pack: PackLookups['pack']) =>
  (findRulePack(id, pack)?.rules ?? []).map((lawRule) => pick(lawRule, ['rule', 'value', 'clause', 'subject']));

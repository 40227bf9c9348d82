// The commands that found a consortium. A coordinator proposes it and drafts its statutes, members sign the statutes,
// and the coordinator founds it and records its registration as a legal person. The statutes must keep the limits of a
// law, whose rules are stored as a "rule pack".
import type { Static } from '@sinclair/typebox';
import { isEqual } from 'es-toolkit';
import {
  accept,
  actionKindTable,
  Decimal,
  defineCommand,
  ifSet,
  newId,
  optional,
  described,
  subtractMoney,
  sumMoney,
  type CommandId,
  type Policy,
} from '@jointly/kernel';
import {
  enterpriseRefusal,
  isNotClusterAgent,
  requiresMembership,
  requiresRole,
  coordinatorsOnly,
  type AssociationLookups,
  type MemberLookups,
} from '../../../authority';
import { clusterExists, type ClusterLookups } from '../../../programme/lookups';
import { requireExisting } from '../../../framework/existing';
import { withAssociation, withEnterprise, withCluster, type ByEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { enterpriseIdSchema, idSchema, objectSchema, optionalFlag, type FieldValues } from '../../../framework/schemas';
import { consortiumStream, rulePackStream } from '../../../framework/streams';
import { evidenceSchema } from '../../../parts/evidence';
import { foreignCurrencySchema, unknownCurrencyRefusal } from '../../../parts/exchange';
import { consortiumFields, registeredFields, signedFields, statutesRulesSchema, type ConsortiumEvent } from '../events';
import { listLegalLimits, findRulePack, type PackLookups } from '../packs/packs';
import { refusal } from '../refusals';
import { sharesIssuedEvent, officersReelectedEvents } from '../rules/decisions';
import { capitalRefusal, listFounders, memberLimitRefusal, holdingRefusal } from '../rules/members';
import type { Consortium, ConsortiumState } from '../state/consortium';
import {
  amendedRules,
  incompleteRefusal,
  isDisadvantage,
  lawRefusal,
  requiredRules,
  requireStatutesRule,
  ruleValue,
  sharePrice,
} from '../state/statutes';
import { memberConsortiumCommand, isNotFounded, consortiumCommand, type ConsortiumRule } from './consortium-command';

const neededRules = `Before anybody can sign, the statutes or their law need these rules: ${requiredRules.join(', ')}`;

const proposal = objectSchema({
  ...consortiumFields,
  rulePackId: optional(
    idSchema,
    'The law that the statutes follow, as listed in `rulePacks`. Absent if no law applies.',
  ),
  rules: described(
    { ...statutesRulesSchema, must: `have 1 to ${statutesRulesSchema.maxItems} entries. ${neededRules}` },
    `The founders’ own rules. Where there is none, the law’s rule applies. ${neededRules}.`,
  ),
});
type Proposal = Static<typeof proposal>;
type Lookups = AssociationLookups & ClusterLookups & PackLookups;
type Rule = Policy<Proposal, ConsortiumState, Lookups>;

/** Makes a consortium's id. It is cut short, because the ids of the consortium's assets and purchases contain it. */
export const newConsortiumId = (command: CommandId): string =>
  newId(actionKindTable.consortium.prefix, command).slice(0, 27);

const packExists: Rule = ({ data: { rulePackId } }, _state, { pack }) =>
  rulePackId === undefined || findRulePack(rulePackId, pack) ? undefined : noSuch('rule pack', 'rulePackId');

const keepsTheLaw: Rule = ({ data: { rulePackId, rules, exchange } }, _state, { association, pack }) => {
  const { currency } = requireExisting(association.state);
  return lawRefusal({ rules, law: findRulePack(rulePackId, pack)?.rules ?? [], currency, exchange });
};

const endsInTheFuture: Rule = ({ data, now }) =>
  data.registrationDueAt > now ? undefined : refusal('DEADLINE_PASSED', { field: 'registrationDueAt' });

export const ProposeConsortium = defineCommand<Proposal, ConsortiumState, Lookups, ConsortiumEvent>({
  type: 'ProposeConsortium',
  description:
    'A coordinator or the commission proposes to found a consortium, such as an association, a joint company or a guarantee company. This is the first step: members then send `signStatutes`, and a coordinator sends `foundConsortium`. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id }) => consortiumStream(association, newConsortiumId(id)),
  lookups: ({ association, data }) => ({
    ...withCluster({ association, data }),
    // No rule pack has the id `none`, so its stream is empty.
    pack: rulePackStream(association, data.rulePackId ?? 'none'),
  }),
  input: proposal,
  policies: [
    requiresRole('COORDINATOR', 'COMMISSION'),
    isNotClusterAgent,
    clusterExists,
    packExists,
    ({ data }) => unknownCurrencyRefusal(data.exchange, 'exchange'),
    keepsTheLaw,
    endsInTheFuture,
  ],
  decide: ({ id, data: { rulePackId, ...proposed } }, _state, { association, pack }) => {
    const { currency, rules } = requireExisting(association.state);
    const law = listLegalLimits(rulePackId, pack);
    const terms = { currency, paymentDueDays: rules.paymentDueDays, law };
    return accept({ type: 'ConsortiumProposed', data: { consortiumId: newConsortiumId(id), ...proposed, ...terms } });
  },
});

const { statutesVersion, ...shareFields } = signedFields;

const isCurrentVersion: ConsortiumRule<{ readonly statutesVersion: number }> = ({ version }, { data }) =>
  data.statutesVersion === version ? undefined : refusal('STALE_STATUTES', { version });

const draftFields = {
  statutesVersion: described(statutesVersion, 'The version that you have read.'),
  rules: described({ ...statutesRulesSchema, minItems: 0 }, 'The rules that change. All others stay.'),
  exchange: optional(foreignCurrencySchema, 'The corrected rate of their currency. Absent to keep it.'),
  rulePackId: optional(
    idSchema,
    'Another law, as listed in `rulePacks`, or "none" for no law. Absent to keep the law.',
  ),
};
type Draft = FieldValues<typeof draftFields>;

const namesLawOrNone: ConsortiumRule<Draft, PackLookups> = (_consortium, { data: { rulePackId = 'none' } }, { pack }) =>
  rulePackId === 'none' || findRulePack(rulePackId, pack) ? undefined : noSuch('rule pack', 'rulePackId');

/** Returns what the draft changes. The result has a `law` only if the draft chooses another law. */
function draftedStatutes(consortium: Consortium, { rules, exchange, rulePackId }: Draft, { pack }: PackLookups) {
  const law = rulePackId === undefined ? undefined : listLegalLimits(rulePackId, pack);
  const isOtherLaw = law !== undefined && !isEqual(law, consortium.law);
  return { rules: amendedRules(consortium.rules, rules), ...ifSet({ exchange }), ...(isOtherLaw && { law }) };
}

export const DraftStatutes = consortiumCommand<AssociationLookups & PackLookups, typeof draftFields>({
  type: 'DraftStatutes',
  description:
    'A coordinator records the statutes that the founders agreed on, and the law that they follow. Members that have signed already have to sign again, unless the law stays and the change is no disadvantage to them. After the founding, members decide on the statutes. One person is enough: it binds no member that does not agree.',
  fields: draftFields,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    pack: rulePackStream(association, data.rulePackId ?? 'none'),
  }),
  allowed: coordinatorsOnly,
  rules: [
    isNotFounded,
    isCurrentVersion,
    namesLawOrNone,
    (_consortium, { data }) => unknownCurrencyRefusal(data.exchange, 'exchange'),
    (consortium, { data }, known) => lawRefusal({ ...consortium, ...draftedStatutes(consortium, data, known) }),
  ],
  decide: ({ data }, consortium, known) => {
    const drafted = draftedStatutes(consortium, data, known);
    const changesNothing = data.rules.length === 0 && !drafted.exchange && !drafted.law;
    if (changesNothing) return accept();
    const isHarmless = !drafted.law && !isDisadvantage(consortium, { ...consortium, ...drafted });
    const newVersion = { consortiumId: data.consortiumId, version: consortium.version + 1 };
    return accept({
      type: 'StatutesChanged',
      data: { ...newVersion, ...drafted, ...(isHarmless && { keepsSignatures: true as const }) },
    });
  },
});

/** Nobody signs statutes that lack a rule which votes need. */
const areStatutesComplete: ConsortiumRule = (consortium) => incompleteRefusal(consortium);

const hasNotSigned: ConsortiumRule<ByEnterprise & { readonly corrects?: true }> = (
  { signatures, version },
  { data },
) => {
  if (data.corrects) return undefined;
  const signedVersion = signatures.get(data.enterpriseId)?.version;
  return signedVersion === version ? refusal('SIGNED_ALREADY') : undefined;
};

/** Refuses a founder above the largest number of members. After the founding, the admission checks that limit. */
const isBelowMemberLimit: ConsortiumRule<ByEnterprise> = (consortium, { data }) => {
  const otherFounders = listFounders(consortium).filter(([id]) => id !== data.enterpriseId);
  return consortium.status === 'PROPOSED' ? memberLimitRefusal(consortium, otherFounders.length + 1) : undefined;
};

export const SignStatutes = memberConsortiumCommand({
  type: 'SignStatutes',
  description:
    'A member of the association agrees to the statutes and to take shares, as a founder. After the founding, the consortium decides on its admission. It takes two people unless the member’s own delegate does it.',
  fields: {
    ...shareFields,
    statutesVersion,
    corrects: optionalFlag('Set this to replace the enterprise’s earlier signature.'),
  },
  mandate: 'PLEDGE',
  // If this is recorded from a signed paper, another person has to confirm it.
  binds: true,
  // A new signature replaces an earlier one that still waits for confirmation.
  replacesUnconfirmed: 'SAME_MATTER',
  // A delegate may commit the member only up to the amount in its mandate.
  worth: ({ shares }, consortium) => new Decimal(sharePrice(consortium).minor).times(shares),
  allowed: [requiresMembership],
  rules: [areStatutesComplete, isCurrentVersion, hasNotSigned, isBelowMemberLimit],
  decide: ({ data: { corrects: _, ...data } }) => accept({ type: 'StatutesSigned', data }),
});

const hasEnoughMembers: ConsortiumRule = (consortium) => {
  const fewestMembersRule = requireStatutesRule(consortium, 'FEWEST_MEMBERS');
  const hasEnough = listFounders(consortium).length >= ruleValue(fewestMembersRule);
  return hasEnough
    ? undefined
    : refusal('TOO_FEW_MEMBERS', { fewest: fewestMembersRule.value, clause: fewestMembersRule.clause });
};

const hasEnoughCapital: ConsortiumRule = (consortium) => {
  const holdings = listFounders(consortium).map(([id, { shares }]) => [id, shares] as const);
  return capitalRefusal(consortium, holdings) ?? holdingRefusal(consortium, holdings);
};

export const FoundConsortium = consortiumCommand({
  type: 'FoundConsortium',
  description:
    'A coordinator founds a consortium that was proposed with `proposeConsortium`, once enough members have signed with `signStatutes`. `draftStatutes` adds rules that are missing. Each founder then owes its shares. One person is enough: it carries out what members agreed to.',
  fields: {
    isPaidDirectly: optionalFlag(
      'Set if founders pay the consortium, in its own book. Otherwise the association collects the capital and passes it on.',
    ),
  },
  allowed: coordinatorsOnly,
  rules: [isNotFounded, areStatutesComplete, hasEnoughMembers, hasEnoughCapital],
  decide: ({ id, now, data: { isPaidDirectly, ...data } }, consortium) => {
    const allFounders = listFounders(consortium);
    const founding = { decisionId: newId('founding', id), now, isHeld: !isPaidDirectly };
    return accept<ConsortiumEvent>(
      { type: 'ConsortiumFounded', data: { ...data, members: allFounders.length } },
      ...allFounders.map(([enterpriseId, { shares }]) => sharesIssuedEvent(consortium, enterpriseId, shares, founding)),
    );
  },
});

const isRecordOfConsortium: ConsortiumRule<unknown, MemberLookups> = (
  _consortium,
  _command,
  { enterprise: { state } },
) =>
  enterpriseRefusal(state) ??
  (requireExisting(state).kind === 'CONSORTIUM' ? undefined : refusal('NOT_A_LEGAL_PERSON'));

export const RegisterConsortium = consortiumCommand({
  type: 'RegisterConsortium',
  description:
    'A coordinator records that the consortium was registered as a legal person. Its officers can then act for it as an enterprise, as far as the statutes allow. One person is enough: it records a paper that members can check.',
  fields: {
    enterpriseId: described(enterpriseIdSchema, 'Its own record as an enterprise of the kind CONSORTIUM.'),
    ...registeredFields,
    evidence: described(evidenceSchema, 'The extract of the register.'),
  },
  lookups: withEnterprise,
  allowed: coordinatorsOnly,
  rules: [
    ({ status }) => (status === 'FOUNDED' ? undefined : refusal('NOT_FOUNDED')),
    ({ enterpriseId }) => (enterpriseId === undefined ? undefined : refusal('REGISTERED_ALREADY')),
    isRecordOfConsortium,
  ],
  decide: ({ id, data }, consortium, _known: MemberLookups) => {
    const { charges, currency } = consortium;
    const collectedByAssociation = [...charges.values()].filter(({ isHeld }) => isHeld);
    const paidAmounts = collectedByAssociation.map(({ amount, open }) => subtractMoney(amount, open));
    const registered = { ...data, held: sumMoney(paidAmounts, currency) };
    // The elections are repeated, so that officers get a mandate for the consortium's own record as an enterprise.
    return accept<ConsortiumEvent>(
      { type: 'ConsortiumRegistered', data: registered },
      ...officersReelectedEvents({ ...consortium, enterpriseId: data.enterpriseId }, newId('registration', id)),
    );
  },
});

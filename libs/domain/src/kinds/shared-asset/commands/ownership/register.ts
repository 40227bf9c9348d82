// Registers an asset to be shared, with its owner and its rules.
import type { Static } from '@sinclair/typebox';
import { omit, pick } from 'es-toolkit';
import { actionKindTable, type Command, type DomainEvent } from '@jointly/kernel';
import { accept, defineCommand, inputRefusal, optional, type StreamState, type Policy } from '@jointly/kernel';
import { enterpriseRefusal, bookOwnerCanAct, requiresRole } from '../../../../authority';
import { clusterExists, type ClusterLookups } from '../../../../programme/lookups';
import type { AssociationState } from '../../../../party-states/association/state';
import type { EnterpriseState } from '../../../../party-states/enterprise/state';
import { requireExisting } from '../../../../framework/existing';
import { bookField, withCluster } from '../../../../framework/lookups';
import { objectSchema, suggestionField } from '../../../../framework/schemas';
import { associationStream, enterpriseStream, newOwnedIdOf, sharedAssetStream } from '../../../../framework/streams';
import { timeZoneRefusal } from '../../../../parts/time-zone';
import { accessRulesRefusal, meterRefusal } from '../../rules/access-rules';
import { custodiansAreKnown, lookUpCustodians } from './custodians';
import { assetFields, ownershipFields, proposedFields } from '../../events';
import { refusal } from '../../refusals';
import { shareCap } from '../../rules/shares';
import type { SharedAssetState } from '../../state/asset';
import { findFirstRefusal } from '../../../../framework/first-refusal';
import type { CreditorLookups } from '../../../../joint-action/creditor';
import { hasSetUp, setUpFields, type SetUp } from '../../rules/set-up';
import { createAsset } from '../../state/evolve/asset';
import { CommissionAsset, commissioningRules, withSupplierOfSetUp } from './commissioning';
import { fitsSuggestion } from '../../../../suggestion/opening';

const registration = objectSchema({
  ...proposedFields,
  ...ownershipFields,
  ...bookField,
  ...suggestionField,
  ...setUpFields,
  timeZone: optional(
    assetFields.timeZone,
    'The IANA time zone, such as Africa/Addis_Ababa. Absent for the association’s.',
  ),
});
type Registration = Static<typeof registration>;

/**
 * `firm` is the state of the enterprise that owns the asset. A lookup can't be left out, so for other owners it is the
 * association's state, which no rule reads from there.
 */
type Lookups = CreditorLookups & ClusterLookups & { readonly firm: StreamState<EnterpriseState | AssociationState> };
type Rule = Policy<Registration, SharedAssetState, Lookups>;

export const newAssetId = newOwnedIdOf(actionKindTable.sharedAsset.prefix);

/** Each kind of owner is identified by its own field, and the fields for other kinds must be absent. */
const ownerIsNamed: Rule = ({ data: { owner, book } }) => {
  const isBookRight = (owner.kind === 'CONSORTIUM') === (book !== undefined);
  const isEnterpriseIdRight = (owner.kind === 'ENTERPRISE') === (owner.enterpriseId !== undefined);
  const isNameRight = (owner.kind === 'INSTITUTION') === (owner.name !== undefined);
  if (isBookRight && isEnterpriseIdRight && isNameRight) return undefined;
  return inputRefusal(
    'owner.kind',
    'must have the enterpriseId for an ENTERPRISE, the name for an INSTITUTION, the book for a CONSORTIUM, and none of these for other owners',
  );
};

const ownerIsKnown: Rule = ({ data }, _state, { firm }) => {
  if (data.owner.enterpriseId === undefined) return undefined;
  const refusal = enterpriseRefusal(firm.state as EnterpriseState);
  return refusal && { ...refusal, field: 'owner.enterpriseId' };
};

/** Members own a consortium's assets through their shares in the consortium, so the asset has no shares of its own. */
const shareholdersHaveShares: Rule = ({ data: { owner, shareCapital } }) => {
  if (owner.kind === 'CONSORTIUM' && shareCapital) return refusal('DECIDED_BY_CONSORTIUM', { field: 'shareCapital' });
  return owner.kind === 'SHAREHOLDERS' && !shareCapital ? refusal('SHARE_CAPITAL_NEEDED') : undefined;
};

/** The cap for one holder must allow at least one whole share. */
const anyoneCanHoldShares: Rule = ({ data: { shareCapital } }) =>
  shareCapital && shareCap(shareCapital) < 1 ? refusal('SHARE_CAP_TOO_LOW', { ...shareCapital }) : undefined;

const timeZoneIsKnown: Rule = ({ data }) => (data.timeZone === undefined ? undefined : timeZoneRefusal(data.timeZone));

const rulesMakeSense: Rule = ({ data: { rules, meterUnit } }) =>
  accessRulesRefusal(rules) ?? meterRefusal(meterUnit, rules, 'meterUnit');

const setUpNames = Object.keys(setUpFields) as (keyof SetUp)[];

/** Splits the input into what is registered at once, and the command that puts the new asset into service. */
function splitRegistration(command: Command<Registration>, { association }: Lookups) {
  const { id, now, data } = command;
  const assetId = newAssetId(id, data.book);
  const { currency, timeZone, rules } = requireExisting(association.state);
  const settings = { currency, timeZone: data.timeZone ?? timeZone, disclosure: rules.disclosure };
  const registered = { ...omit(data, ['book', ...setUpNames]), ...settings, assetId, rulesVersion: 1 };
  return {
    registered,
    asset: createAsset({ data: registered, occurredAt: now, recordedAt: now }),
    commissioning: { ...command, type: CommissionAsset.type, data: { ...pick(data, setUpNames), assetId } },
  };
}

const setUpIsValid: Rule = (command, _state, known) => {
  if (setUpNames.every((name) => command.data[name] === undefined)) return undefined;
  if (!command.data.acquisition) return inputRefusal('acquisition', 'must be given to put the asset into service');
  const { asset, commissioning } = splitRegistration(command, known);
  return findFirstRefusal(commissioningRules, (rule) => rule(asset, commissioning, known));
};

export const RegisterAsset = defineCommand<Registration, SharedAssetState, Lookups, DomainEvent>({
  type: 'RegisterAsset',
  description:
    'A coordinator proposes equipment, a facility or a specialist’s time to be shared. An `acquisition` and a `tariff` are proposed as by `commissionAsset`, and their approval opens bookings. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id, data }) => sharedAssetStream(association, newAssetId(id, data.book)),
  lookups: ({ association, data }) => ({
    ...lookUpCustodians({ association, data }),
    ...withSupplierOfSetUp({ association, data }),
    ...withCluster({ association, data }),
    firm: data.owner.enterpriseId
      ? enterpriseStream(association, data.owner.enterpriseId)
      : associationStream(association),
  }),
  input: registration,
  policies: [
    requiresRole('COORDINATOR'),
    // This is about the consortium that the book belongs to. The asset's owner is checked below.
    bookOwnerCanAct,
    clusterExists,
    fitsSuggestion('MACHINE'),
    ownerIsNamed,
    ownerIsKnown,
    custodiansAreKnown,
    shareholdersHaveShares,
    anyoneCanHoldShares,
    timeZoneIsKnown,
    rulesMakeSense,
    setUpIsValid,
  ],
  // The id is derived from the command, so an existing asset with this id was registered by this very command.
  decide: (command, { status }, known) => {
    if (status !== 'ABSENT') return accept();
    const { registered, asset, commissioning } = splitRegistration(command, known);
    const proposal = hasSetUp(command.data) ? CommissionAsset.decide(commissioning, asset, known).events : [];
    return accept<DomainEvent>({ type: 'AssetRegistered', data: registered }, ...proposal);
  },
});

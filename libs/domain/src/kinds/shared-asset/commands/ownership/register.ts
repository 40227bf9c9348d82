// Registers an asset to be shared, with its owner and its rules.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, inputRefusal, optional, type StreamState, type Policy } from '@jointly/kernel';
import { enterpriseRefusal, bookOwnerCanAct, requiresRole, type AssociationLookups } from '../../../../authority';
import { clusterExists, type ClusterLookups } from '../../../../programme/lookups';
import type { AssociationState } from '../../../../party-states/association/state';
import type { EnterpriseState } from '../../../../party-states/enterprise/state';
import { requireExisting } from '../../../../framework/existing';
import { bookField, withCluster } from '../../../../framework/lookups';
import { objectSchema } from '../../../../framework/schemas';
import { associationStream, enterpriseStream, newOwnedIdOf, sharedAssetStream } from '../../../../framework/streams';
import { timeZoneRefusal } from '../../../../parts/time-zone';
import { accessRulesRefusal } from '../../rules/access-rules';
import { custodiansAreKnown, lookUpCustodians } from './custodians';
import { assetFields, ownershipFields, proposedFields, type SharedAssetEvent } from '../../events';
import { refusal } from '../../refusals';
import { shareCap } from '../../rules/shares';
import type { SharedAssetState } from '../../state/asset';

const registration = objectSchema({
  ...proposedFields,
  ...ownershipFields,
  ...bookField,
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
type Lookups = AssociationLookups & ClusterLookups & { readonly firm: StreamState<EnterpriseState | AssociationState> };
type Rule = Policy<Registration, SharedAssetState, Lookups>;

export const newAssetId = newOwnedIdOf('asset');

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

const rulesMakeSense: Rule = ({ data: { rules } }) => accessRulesRefusal(rules);

export const RegisterAsset = defineCommand<Registration, SharedAssetState, Lookups, SharedAssetEvent>({
  type: 'RegisterAsset',
  description:
    'A coordinator proposes equipment, a facility or a specialist’s time to be shared. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id, data }) => sharedAssetStream(association, newAssetId(id, data.book)),
  lookups: ({ association, data }) => ({
    ...lookUpCustodians({ association, data }),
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
    ownerIsNamed,
    ownerIsKnown,
    custodiansAreKnown,
    shareholdersHaveShares,
    anyoneCanHoldShares,
    timeZoneIsKnown,
    rulesMakeSense,
  ],
  // The id is derived from the command, so an existing asset with this id was registered by this very command.
  decide: ({ id, data: { book, ...data } }, { status }, { association }) => {
    if (status !== 'ABSENT') return accept();
    const { currency, timeZone: associationTimeZone, rules } = requireExisting(association.state);
    const settings = { currency, timeZone: data.timeZone ?? associationTimeZone, disclosure: rules.disclosure };
    const registered = { ...data, ...settings, assetId: newAssetId(id, book), rulesVersion: 1 };
    return accept({ type: 'AssetRegistered', data: registered });
  },
});

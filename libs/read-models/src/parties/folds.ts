// Keeps the directory up to date: one function for each type of event about parties.
import {
  withConfirmedRole,
  withRole,
  withoutRole,
  flattenRuleSettings,
  type AssociationEvent,
  type AssociationRules,
  type ClusterEvent,
  type EnterpriseEvent,
  type EntryEvent,
  type FirmReportEvent,
  type IdentityEvent,
  type JoinEvent,
  type PersonEvent,
  type RoleGrant,
  type SupplierEvent,
  type CorrectionEvent,
} from '@jointly/domain';
import { orThrow, parseStreamId, type DataOfType, type Instant } from '@jointly/kernel';
import { wholeAssociation, type Change, type Recorded } from '@jointly/projections';
import { changeFolds, dataWithSealPlaces, documentsUnchanged, type FoldsInto } from '../documents';
import { toConsentFields } from '../consent';
import type { AssociationDocument, MandateDocument } from './documents';
import { clusterFolds } from './cluster-folds';
import { peopleFolds } from './people-folds';
import type { DirectoryTables } from './tables';

export type DirectoryEvent =
  | AssociationEvent
  | ClusterEvent
  | EnterpriseEvent
  | FirmReportEvent
  | IdentityEvent
  | PersonEvent
  | SupplierEvent;

const updateAssociation = (
  _event: Recorded<AssociationEvent>,
  { associations }: DirectoryTables,
  change: Change<AssociationDocument>,
): void => associations.update(wholeAssociation, change);

const toStatedRules = (rules: AssociationRules) => ({ version: rules.version, ...flattenRuleSettings(rules) });

/**
 * Replaces the grants of roles. It also keeps the terms of office of development agents (CDA): a term begins when its
 * grant takes effect, and gets an end when its grant is gone.
 */
function withGrants({ agents: earlierTerms }: AssociationDocument, grants: readonly RoleGrant[], at: Instant) {
  const agentGrants = grants.filter(({ role, awaits }) => role === 'CDA' && awaits === undefined);
  const termKey = ({ personId, clusterIds, actionIds, end }: RoleGrant) =>
    JSON.stringify([personId, clusterIds, actionIds, end]);
  const runningTermKeys = new Set(earlierTerms.filter(({ endedAt }) => !endedAt).map(termKey));
  const grantedTermKeys = new Set(agentGrants.map(termKey));
  const updatedTerms = earlierTerms.map((term) => {
    const endsNow = !term.endedAt && !grantedTermKeys.has(termKey(term));
    return endsNow ? { ...term, endedAt: at } : term;
  });
  const newTerms = agentGrants
    .filter((grant) => !runningTermKeys.has(termKey(grant)))
    .map((grant) => ({ ...grant, start: at }));
  return { grants, agents: [...updatedTerms, ...newTerms] };
}

/** Events about associations, their rules and roles. */
const associationFolds: FoldsInto<DirectoryTables, AssociationEvent> = {
  AssociationFounded: ({ association, data, occurredAt: foundedAt }, { associations }) => {
    const { name, currency, timeZone, locale = null, rules } = data;
    const stored = { id: association, name, currency, timeZone, locale, rules: toStatedRules(rules), foundedAt };
    associations.put(wholeAssociation, { association, ...stored, paymentAccount: null, grants: [], agents: [] });
  },
  RulesProposed: documentsUnchanged,
  // The steps of leaving are read from the association's state.
  ArchiveAllowed: documentsUnchanged,
  ArchiveTaken: documentsUnchanged,
  AssociationClosed: documentsUnchanged,
  AssociationReopened: documentsUnchanged,
  ErasureAllowed: documentsUnchanged,
  LeavingConsentWithdrawn: documentsUnchanged,
  ErasureRecordAccepted: documentsUnchanged,
  AssociationErased: documentsUnchanged,
  TitleCorrected: (event, tables) => {
    const { stream, data } = event;
    const { subjectId, title: name } = data;
    if (parseStreamId(stream).category === 'association') updateAssociation(event, tables, { name });
    else tables.clusters.update(subjectId, { name });
  },
  // In the directory, the only texts that can be edited are a cluster's sector and territory.
  TextEdited: ({ data: { subjectId, edited, text } }, { clusters }) =>
    clusters.update(subjectId, edited === 'SECTOR' ? { sector: text } : { territory: text }),
  ...changeFolds(updateAssociation)({
    LanguageChanged: ({ data }) => ({ locale: data.locale }),
    RulesChanged: ({ data }) => ({ rules: toStatedRules(data.rules) }),
    RoleGranted: (event, stored) =>
      withGrants(stored, withRole(stored.grants, event.data, event.metadata.actor), event.recordedAt),
    RoleConfirmed: (event, stored) =>
      withGrants(stored, withConfirmedRole(stored.grants, event.data), event.recordedAt),
    RoleRevoked: (event, stored) => withGrants(stored, withoutRole(stored.grants, event.data), event.recordedAt),
    PaymentAccountProposed: ({ data }) => ({ proposedAccount: data }),
    PaymentAccountConfirmed: (event, { proposedAccount, paymentAccount }) => ({
      paymentAccount: {
        ...orThrow(proposedAccount, 'the proposed payment account'),
        confirmedAt: event.occurredAt,
        before: paymentAccount?.number ?? null,
      },
      proposedAccount: null,
    }),
    PaymentAccountRejected: () => ({ proposedAccount: null }),
  }),
};

function addMandate(
  {
    mandateId: id,
    enterpriseId,
    personId,
    scopes,
    start,
    end,
  }: DataOfType<EnterpriseEvent, 'DelegateAppointed' | 'MandateMoved'>,
  consent: ReturnType<typeof toConsentFields> & Pick<MandateDocument, 'isByRequest'>,
  { mandates }: DirectoryTables,
): void {
  mandates.put(id, { id, enterpriseId, personId, scopes, start, end: end ?? null, ...consent, endedAt: null });
}

/** Events about enterprises, their membership, and the people who may act for them. */
const enterpriseFolds: FoldsInto<
  DirectoryTables,
  Exclude<EnterpriseEvent, EntryEvent | JoinEvent | CorrectionEvent>
> = {
  EnterpriseRegistered: (event, { enterprises }) => {
    const { association, occurredAt: registeredAt, sequence: since } = event;
    const { enterpriseId: id, village = null, memberNumber = null, ownNumber, ...entered } = dataWithSealPlaces(event);
    const initialFields = { village, memberNumber, membership: 'NONE', memberships: [] } as const;
    const numbered = ownNumber && { memberNumber: ownNumber, hasOwnNumber: true };
    enterprises.put(id, { association, id, ...entered, ...initialFields, ...numbered, registeredAt, since });
  },
  EnterpriseReclassified: ({ data: { enterpriseId, ...changed } }, { enterprises }) =>
    enterprises.update(enterpriseId, changed),
  MemberAdmitted: (event, tables) =>
    tables.enterprises.update(event.data.enterpriseId, ({ memberships }) => ({
      membership: 'MEMBER',
      memberships: [...memberships, { start: event.occurredAt, end: null }],
    })),
  MembershipEnded: (event, tables) =>
    tables.enterprises.update(event.data.enterpriseId, ({ memberships }) => ({
      membership: 'FORMER',
      memberships: memberships.map((span) => (span.end === null ? { ...span, end: event.occurredAt } : span)),
    })),
  DelegateAppointed: ({ data, metadata }, tables) => {
    const requestField = data.consent.how === 'OWN_REQUEST' && { isByRequest: true };
    addMandate(data, { ...toConsentFields(data.consent, metadata), ...requestField }, tables);
  },
  JoinRequestAgreed: documentsUnchanged,
  MandateMoved: ({ data, metadata }, tables) => {
    // The mandate passes from a duplicate entry to the original. The joining of the entries stands in for a signed
    // paper.
    const consent = { how: 'CONFIRMED_ON_BEHALF', wordId: data.joinId, recordedBy: data.recordedBy } as const;
    addMandate(data, { ...toConsentFields(consent, metadata), confirmedById: null }, tables);
  },
  MandateConfirmed: ({ data, metadata }, { mandates }) =>
    mandates.update(data.mandateId, { given: 'CONFIRMED_ON_BEHALF', confirmedById: metadata.actor }),
  PlotLocated: (event, tables) => {
    const { latitude, longitude, plot } = dataWithSealPlaces(event);
    // An event without coordinates removes the plot.
    const locatedPlots = latitude && longitude ? [{ plot, latitude, longitude }] : [];
    tables.enterprises.update(event.data.enterpriseId, ({ plots = [] }) => ({
      plots: [...plots.filter((knownPlot) => knownPlot.plot !== plot), ...locatedPlots],
    }));
  },
  MandateEnded: ({ data, occurredAt: endedAt }, { mandates }) => mandates.update(data.mandateId, { endedAt }),
};

export const folds: FoldsInto<DirectoryTables, DirectoryEvent> = {
  ...associationFolds,
  ...clusterFolds,
  ...enterpriseFolds,
  ...peopleFolds,
};

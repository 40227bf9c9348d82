// Keeps the directory up to date: one function for each type of event about parties. Personal fields stay encrypted,
// and `withSealPlaces` adds what is needed to open them later.
import {
  withConfirmedRole,
  withRole,
  readinessOf,
  withoutRole,
  statedRulesOf,
  type AssociationEvent,
  type AssociationRules,
  type ClusterEvent,
  type EnterpriseEvent,
  type EntryEvent,
  type IdentityEvent,
  type PersonEvent,
  type RoleGrant,
  type SupplierEvent,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { documentsUnchanged, documentKey, withSealPlaces, type FoldsInto } from '../documents';
import { consentFieldsOf } from '../consent';
import type { AssociationDocument, ClusterDocument, EnterpriseDocument } from './documents';
import { peopleFolds } from './people-folds';
import type { DirectoryTables } from './tables';

export type DirectoryEvent =
  | AssociationEvent
  | ClusterEvent
  | EnterpriseEvent
  | IdentityEvent
  | PersonEvent
  | SupplierEvent;

const updateAssociation = (
  { association }: Recorded<DirectoryEvent>,
  { associations }: DirectoryTables,
  change: (known: AssociationDocument) => Partial<AssociationDocument>,
): void => associations.update(association, (known) => ({ ...known, ...change(known) }));

const updateCluster = (
  { association, data }: Recorded<Extract<ClusterEvent, { data: { clusterId: string } }>>,
  { clusters }: DirectoryTables,
  change: (known: ClusterDocument) => Partial<ClusterDocument>,
): void => clusters.update(documentKey(association, data.clusterId), (known) => ({ ...known, ...change(known) }));

const updateEnterprise = (
  { association, data }: Recorded<Exclude<EnterpriseEvent, EntryEvent>>,
  { enterprises }: DirectoryTables,
  change: (known: EnterpriseDocument) => Partial<EnterpriseDocument>,
): void => enterprises.update(documentKey(association, data.enterpriseId), (known) => ({ ...known, ...change(known) }));

const rulesOf = (rules: AssociationRules) => ({ version: rules.version, ...statedRulesOf(rules) });

/** The roles with these grants. Whoever has ever been a development agent (CDA) stays listed as one. */
const roles = ({ agentIds }: AssociationDocument, grants: readonly RoleGrant[]) => {
  const agents = grants.filter(({ role, awaits }) => role === 'CDA' && awaits === undefined);
  return { grants, agentIds: [...new Set([...agentIds, ...agents.map(({ personId }) => personId)])] };
};

/** Events about associations, their rules, roles and clusters. */
const associationFolds: FoldsInto<DirectoryTables, AssociationEvent | ClusterEvent> = {
  AssociationFounded: ({ association, data, occurredAt: foundedAt }, { associations }) => {
    const { name, currency, timeZone, locale = null, rules } = data;
    const known = { id: association, name, currency, timeZone, locale, rules: rulesOf(rules), foundedAt };
    associations.put(association, { association, ...known, paymentAccount: null, grants: [], agentIds: [] });
  },
  RulesProposed: documentsUnchanged,
  RulesChanged: (event, tables) => updateAssociation(event, tables, () => ({ rules: rulesOf(event.data.rules) })),
  RoleGranted: (event, tables) =>
    updateAssociation(event, tables, (known) => roles(known, withRole(known.grants, event.data, event.metadata.actor))),
  RoleConfirmed: (event, tables) =>
    updateAssociation(event, tables, (known) => roles(known, withConfirmedRole(known.grants, event.data))),
  RoleRevoked: (event, tables) =>
    updateAssociation(event, tables, ({ grants }) => ({ grants: withoutRole(grants, event.data) })),
  PaymentAccountProposed: (event, tables) => updateAssociation(event, tables, () => ({ proposedAccount: event.data })),
  PaymentAccountConfirmed: (event, tables) =>
    updateAssociation(event, tables, ({ proposedAccount, paymentAccount }) => ({
      paymentAccount: { ...proposedAccount!, confirmedAt: event.occurredAt, before: paymentAccount?.number ?? null },
      proposedAccount: null,
    })),
  PaymentAccountRejected: (event, tables) => updateAssociation(event, tables, () => ({ proposedAccount: null })),
  ClusterCreated: ({ association, data: { clusterId: id, ...cluster }, occurredAt, sequence }, { clusters }) =>
    clusters.put(documentKey(association, id), {
      id,
      ...cluster,
      stageChangedAt: occurredAt,
      since: sequence,
      stageEvidence: null,
      proposedStage: null,
      study: null,
      plans: [],
      figures: [],
      bodies: [],
      minutes: [],
      duties: [],
      ready: [],
    }),
  TitleCorrected: (event, tables) => {
    const { association, stream, data } = event;
    const { subjectId, title: name } = data;
    if (parseStreamId(stream).category === 'association') updateAssociation(event, tables, () => ({ name }));
    else tables.clusters.update(documentKey(association, subjectId), (known) => ({ ...known, name }));
  },
  ClusterStageProposed: (event, tables) => {
    const { to, evidence } = withSealPlaces(event.data, event);
    updateCluster(event, tables, () => ({ proposedStage: to, proposedEvidence: evidence }));
  },
  ClusterStageChanged: (event, tables) =>
    updateCluster(event, tables, ({ proposedEvidence = null }) => ({
      stage: event.data.to,
      stageChangedAt: event.occurredAt,
      proposedStage: null,
      // Only a stage that was proposed has evidence.
      stageEvidence: event.data.stageId === undefined ? null : proposedEvidence,
    })),
  ClusterStageRejected: (event, tables) => updateCluster(event, tables, () => ({ proposedStage: null })),
  ClusterStudied: (event, tables) => {
    const { clusterId: _, ...study } = withSealPlaces(event.data, event);
    updateCluster(event, tables, () => ({ study: { ...study, studiedAt: event.occurredAt } }));
  },
  ClusterPlanAdopted: (event, tables) => {
    const { clusterId: _, ...plan } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ plans }) => ({ plans: [...plans, { ...plan, adoptedAt: event.occurredAt }] }));
  },
  ClusterFigureReported: (event, tables) => {
    const { clusterId: _, figureId: id, ...figure } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ figures }) => ({ figures: [...figures, { id, ...figure }] }));
  },
  ClusterFigureVoided: (event, tables) =>
    updateCluster(event, tables, ({ figures }) => ({
      figures: figures.filter(({ id }) => id !== event.data.figureId),
    })),
  ClusterBodySeated: (event, tables) => {
    const { clusterId: _, ...seatedBody } = withSealPlaces(event.data, event);
    const newBodies = seatedBody.seats.length > 0 ? [seatedBody] : [];
    updateCluster(event, tables, ({ bodies }) => ({
      bodies: [...bodies.filter(({ body }) => body !== seatedBody.body), ...newBodies],
    }));
  },
  ClusterMinutesRecorded: (event, tables) => {
    const { clusterId: _, minutesId: id, ...newMinutes } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ minutes }) => ({ minutes: [...minutes, { id, ...newMinutes }] }));
  },
  ClusterMinutesVoided: (event, tables) =>
    updateCluster(event, tables, ({ minutes }) => ({
      minutes: minutes.filter(({ id }) => id !== event.data.minutesId),
    })),
  ClusterDutyAgreed: (event, tables) => {
    const { clusterId: _, dutyId: id, ...duty } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ duties }) => ({ duties: [...duties, { id, ...duty, outcome: 'OPEN' }] }));
  },
  ClusterDutySettled: (event, tables) => {
    const { clusterId: _, dutyId, ...settled } = withSealPlaces(event.data, event);
    updateCluster(event, tables, ({ duties }) => ({
      duties: duties.map((one) => (one.id === dutyId ? { ...one, ...settled } : one)),
    }));
  },
  ClusterReadinessStated: (event, tables) => {
    const { activity, enterpriseId } = event.data;
    updateCluster(event, tables, ({ ready }) => ({ ready: [...ready, { activity, enterpriseId }] }));
  },
  ClusterReadinessWithdrawn: (event, tables) =>
    updateCluster(event, tables, ({ ready }) => ({
      ready: ready.filter((one) => readinessOf(one) !== readinessOf(event.data)),
    })),
  ClusterReadinessLapsed: (event, tables) =>
    updateCluster(event, tables, ({ ready }) => ({
      ready: ready.filter((one) => readinessOf(one) !== readinessOf(event.data)),
    })),
  TrainingRecorded: (event, { trainings }) => {
    const { trainingId: id, ...training } = withSealPlaces(event.data, event);
    trainings.put(documentKey(event.association, id), { id, ...training });
  },
  TrainingCorrected: (event, { trainings }) => {
    const { trainingId: id, ...training } = withSealPlaces(event.data, event);
    trainings.update(documentKey(event.association, id), ({ evidence }) => ({ id, evidence, ...training }));
  },
  TrainingRemoved: ({ association, data }, { trainings }) =>
    trainings.update(documentKey(association, data.trainingId), (known) => ({ ...known, isRemoved: true })),
};

/** Events about enterprises, their membership, and the people who may act for them. */
const enterpriseFolds: FoldsInto<DirectoryTables, Exclude<EnterpriseEvent, EntryEvent>> = {
  EnterpriseRegistered: (event, { enterprises }) => {
    const { association, occurredAt: registeredAt, sequence: since } = event;
    const { enterpriseId: id, village = null, memberNumber = null, ...entered } = withSealPlaces(event.data, event);
    const nothingYet = { village, memberNumber, membership: 'NONE', memberships: [] } as const;
    enterprises.put(documentKey(association, id), { association, id, ...entered, ...nothingYet, registeredAt, since });
  },
  MemberAdmitted: (event, tables) =>
    updateEnterprise(event, tables, ({ memberships }) => ({
      membership: 'MEMBER',
      memberships: [...memberships, { start: event.occurredAt, end: null }],
    })),
  MembershipEnded: (event, tables) =>
    updateEnterprise(event, tables, ({ memberships }) => ({
      membership: 'FORMER',
      memberships: memberships.map((span) => (span.end === null ? { ...span, end: event.occurredAt } : span)),
    })),
  DelegateAppointed: ({ association, data, metadata }, { mandates }) => {
    const { mandateId: id, enterpriseId, personId, scopes, start, end = null, consent } = data;
    const consentGiven = consentFieldsOf(consent, metadata);
    mandates.put(documentKey(association, id), {
      id,
      enterpriseId,
      personId,
      scopes,
      start,
      end,
      ...consentGiven,
      endedAt: null,
    });
  },
  MandateConfirmed: ({ association, data, metadata }, { mandates }) =>
    mandates.update(documentKey(association, data.mandateId), (known) => ({
      ...known,
      given: 'CONFIRMED_ON_BEHALF',
      confirmedById: metadata.actor,
    })),
  PlotLocated: (event, tables) => {
    const { enterpriseId: _, latitude, longitude, plot } = withSealPlaces(event.data, event);
    const located = latitude && longitude ? [{ plot, latitude, longitude }] : [];
    updateEnterprise(event, tables, ({ plots = [] }) => ({
      plots: [...plots.filter((other) => other.plot !== plot), ...located],
    }));
  },
  MandateEnded: ({ association, data, occurredAt: endedAt }, { mandates }) =>
    mandates.update(documentKey(association, data.mandateId), (known) => ({ ...known, endedAt })),
};

export const folds: FoldsInto<DirectoryTables, DirectoryEvent> = {
  ...associationFolds,
  ...enterpriseFolds,
  ...peopleFolds,
};

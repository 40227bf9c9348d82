import {
  currencyDigits,
  type Currency,
  type DomainEvent,
  type EnterpriseId,
  type Instant,
  type JsonObject,
  type PersonId,
} from '@jointly/kernel';
import type { Role } from '../party-states/association/roles';
import { foundingRules, type RuleSettings } from '../party-states/association/rules';
import type { MandateScope } from '../party-states/enterprise/events';
import { coordinator, morning } from './world';

// The association, people and enterprises of the tests, as events.

/** An operator of the installation. */
export const operator = 'person_operator' as PersonId;
/** A registered person without any role or mandate. */
export const stranger = 'person_stranger' as PersonId;
/** The delegate of the oil press in most tests. */
export const hawi = 'person_hawi' as PersonId;
/** An oil press, the enterprise in most tests. */
export const press = 'enterprise_press' as EnterpriseId;
export const oilCluster = 'cluster_oil';

export const operatorAppointed: DomainEvent = { type: 'OperatorAppointed', data: { personId: operator } };

export const founded = (
  rules: Partial<RuleSettings> = {},
  currency: Currency = 'ETB',
  timeZone = 'Africa/Addis_Ababa',
): DomainEvent => ({
  type: 'AssociationFounded',
  data: {
    name: 'REOP plc',
    currency,
    currencyDigits: currencyDigits(currency),
    timeZone,
    rules: { ...foundingRules(currency), ...rules, version: 1 },
  },
});

export const roleGranted = (personId: PersonId, role: Role, more: JsonObject = {}): DomainEvent => ({
  type: 'RoleGranted',
  data: { personId, role, ...more },
});

/** The lookup `association`: an association with its coordinator. */
export const associationWith = (...roles: readonly DomainEvent[]): readonly DomainEvent[] => [
  founded(),
  roleGranted(coordinator, 'COORDINATOR'),
  ...roles,
];

/** A joint action for which money can be paid in advance. */
export const campaignOpened = (campaignId: string): DomainEvent => ({
  type: 'CampaignOpened',
  data: {
    campaignId,
    clusterId: oilCluster,
    title: 'Fair of Adama',
    currency: 'ETB',
    purpose: 'To find buyers.',
    salesRule: 'Ordered at the fair.',
  },
});

export const clusterCreated: DomainEvent = {
  type: 'ClusterCreated',
  data: {
    clusterId: oilCluster,
    name: 'Oil pressers of Addis Ababa',
    sector: 'Edible oil',
    territory: 'Addis Ababa',
    stage: 'PRE_CLUSTER',
  },
};

/** The login of everybody in the tests who signs in. */
export const identityOf = (personId: PersonId): string => `identity_of_${personId}`;

export const personRegistered = (personId: PersonId): DomainEvent => ({
  type: 'PersonRegistered',
  data: { personId, name: 'Hawi Tolosa', identity: identityOf(personId) },
});

export const enterpriseRegistered = (enterpriseId: EnterpriseId = press): DomainEvent => ({
  type: 'EnterpriseRegistered',
  data: {
    enterpriseId,
    name: 'Tolosa Oil Press',
    kind: 'FIRM',
    size: 'MICRO',
    clusterId: oilCluster,
    sector: 'Edible oil',
  },
});

export const memberAdmitted = (enterpriseId: EnterpriseId = press): DomainEvent => ({
  type: 'MemberAdmitted',
  data: { enterpriseId },
});

export const delegateAppointed = (
  personId: PersonId,
  { enterpriseId = press, scopes = ['COMMIT'], start = morning, end }: MandateTerms = {},
): DomainEvent => ({
  type: 'DelegateAppointed',
  data: {
    enterpriseId,
    mandateId: `mandate_${personId}`,
    personId,
    scopes: [...scopes],
    start,
    ...(end !== undefined && { end }),
    consent: { how: 'DELEGATE', mandateId: 'mandate_founder' },
  },
});

interface MandateTerms {
  readonly enterpriseId?: EnterpriseId;
  readonly scopes?: readonly MandateScope[];
  readonly start?: Instant;
  readonly end?: Instant;
}

/** The lookup `enterprise`: a member, after these additional events. */
export const memberPress = (...more: readonly DomainEvent[]): readonly DomainEvent[] => [
  enterpriseRegistered(),
  memberAdmitted(),
  ...more,
];

export const supplierRegistered = (supplierId: string): DomainEvent => ({
  type: 'SupplierRegistered',
  data: { supplierId, name: 'Adama Oilseed Traders' },
});

/** A signed paper. */
export const paper = { uri: 'https://papers.example/consent-17.pdf', sha256: 'a'.repeat(64) };

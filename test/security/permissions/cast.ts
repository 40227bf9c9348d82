import { Client, proposals, verdict } from '../../support/harness/client';
import { flour } from '../../support/scenes/flour';
import { agreed, opened } from '../../support/scenes/mill';
import type { SpawnedServer } from '../../support/harness/spawned-server';
import { statutes } from '../../support/scenes/statutes';
import { appoint, birr, evidence, found, kg, opening } from '../../support/scenes/village';
import { ofAsset, pressInService, slot } from '../../support/scenes/workshop';
import type { Named } from './samples';

const audit = { scope: { purpose: 'Grant 7' }, end: '2026-12-01T00:00:00Z' };

/**
 * Founds an association with one person for each role, and one object of each kind that the API can be asked about.
 * In the result, `named` has the ids of these objects, and `by` has a client for each role.
 */
export async function castFor(server: SpawnedServer, roles: readonly string[]) {
  const village = await found(server, 'village', 1);
  const { coordinator, treasurer } = village.by;
  const { by: delegate, enterpriseId, personId } = village.members[0]!;

  const assetId = await pressInService(village, {}, '10');
  const member = { enterpriseId, assetId };
  const { bookingId } = await delegate.does('requestBooking', { ...member, ...slot(7, '09:00', '11:00') }, 'bookingId');
  const series = { ...member, ...slot(8, '09:00', '11:00'), every: 'DAY', lastAt: slot(9, '08:00', '09:00').start };
  const { seriesId } = await delegate.does('requestRecurringBooking', { ...series, onConflict: 'SKIP' }, 'seriesId');
  const { purchaseId } = await coordinator.does('openBulkPurchase', opening(village), 'purchaseId');
  const { networkId } = await coordinator.does('formNetwork', { name: 'Pressers of Adama' }, 'networkId');
  const company = { clusterId: village.clusterId, title: 'REOP plc', registrationDueAt: '2027-01-01T00:00:00Z' };
  const founding = { ...company, rulePackId: 'ethiopia_plc', rules: statutes() };
  const { consortiumId } = await coordinator.does('proposeConsortium', founding, 'consortiumId');
  const terms = { target: kg(1_000), grades: ['fermented'], priceAlone: 'Two named traders', advance: '0.5' };
  const cocoa = { clusterId: village.clusterId, title: 'Cocoa', item: { name: 'Cocoa', unit: 'kg', unitDecimals: 0 } };
  const { saleId } = await coordinator.does('openJointSale', { ...cocoa, terms }, 'saleId');
  const criteria = { title: 'Pressed cold', requirements: 'Below 50 °C', years: 3, evidence };
  const { markId } = await coordinator.does('setUpQualityMark', criteria, 'markId');
  const fair = { clusterId: village.clusterId, title: 'Fair', purpose: 'To find buyers', salesRule: 'Ordered there' };
  const { campaignId } = await coordinator.does('openCampaign', fair, 'campaignId');
  const funded = { actionId: campaignId };
  await coordinator.does('openFunding', { ...funded, target: birr(9), closesAt: '2027-01-01T00:00:00Z' });
  const grant = { ...funded, grantor: 'Municipality', amount: birr(5), evidence };
  const { grantId } = await coordinator.does('recordGrant', grant, 'grantId');
  const { agreementId, priceListId } = await agreed(village);
  const roundId = await opened(village, agreementId, 1);
  const mandateId = await appoint(village, village.members[0]!, { enterpriseId, scopes: ['VOTE'] });
  const claim = { enterpriseId, lineId: bookingId, reason: 'NOT_AT_FAULT', statement: 'The road was flooded.' };
  const { disputeId } = await delegate.does('openDispute', claim, 'disputeId');
  const party = { kind: 'MEMBER', id: enterpriseId };
  const payment = { party, direction: 'IN', amount: birr(5), paidAt: '2026-01-05T08:00:00Z', reference: '7' };
  await treasurer.does('enterPayments', { payments: [payment] });
  const [entered] = (await treasurer.ask('{ accountItems(first: 1) { nodes { id } } }')).accountItems.nodes;
  const readings = ofAsset('readings(first: 1) { nodes { id } }');
  const [reading] = (await coordinator.ask(readings, { id: assetId })).sharedAsset.readings.nodes;
  const recorded = await coordinator.does('recordJointAction', flour(village), `recordId ${proposals}`);
  await treasurer.does('decide', verdict(recorded));
  await coordinator.doesApproved('changeRules', { membersMayStart: true });
  const idea = { enterpriseId, kind: 'FAIR', text: 'the spring fair' };
  const suggest = async (): Promise<string> =>
    (await delegate.does('suggestJointAction', idea, 'suggestionId'))['suggestionId'];
  const suggestionId = await suggest();
  const named: Named = {
    suggestionId,
    suggestion: suggestionId,
    closeSuggestion: await suggest(),
    recordId: recorded['recordId'],
    recordedAction: recorded['recordId'],
    // Only a record's payer may send these, and the scene has none. An unknown record leaves the roles to decide.
    markRepaid: 'recorded_purchase_none',
    withdrawSplit: 'recorded_purchase_none',
    assetId,
    bookingId,
    seriesId,
    networkId,
    consortiumId,
    mandateId,
    enterpriseId,
    personId,
    lineId: bookingId,
    disputeId,
    dispute: disputeId,
    markId,
    qualityMark: markId,
    campaignId,
    campaign: campaignId,
    cluster: village.clusterId,
    grantId,
    purchaseId,
    saleId,
    roundId,
    agreementId,
    priceListId,
    supplierId: village.supplierId,
    partyId: enterpriseId,
    memberId: enterpriseId,
    fromEnterpriseId: enterpriseId,
    // The scene has none of most of these parts, so the id of their joint action stands in for them.
    costId: assetId,
    figureId: village.clusterId,
    maintenanceId: assetId,
    damageId: assetId,
    readingId: reading.id,
    runId: assetId,
    lotId: saleId,
    placeId: roundId,
    offerId: purchaseId,
    deliveryId: purchaseId,
    invoiceId: purchaseId,
    writeOff: entered.id,
    reverseItem: entered.id,
    actionId: assetId,
    voidCampaignCost: campaignId,
    itemId: consortiumId,
    guaranteeId: consortiumId,
    decisionId: consortiumId,
    meetingId: consortiumId,
    // The `id` arguments of queries, by the name of the query.
    sharedAsset: assetId,
    booking: bookingId,
    lineActions: bookingId,
    bookingSeries: seriesId,
    bulkPurchase: purchaseId,
    network: networkId,
    consortium: consortiumId,
    jointSale: saleId,
    orderRound: roundId,
    supplyAgreement: agreementId,
    priceList: priceListId,
    voidRoundInvoice: roundId,
    enterprise: enterpriseId,
    person: personId,
    node: assetId,
    history: assetId,
  };

  const enter = async (subject: string): Promise<string> =>
    (await coordinator.does('registerPerson', { person: { name: subject, login: { subject } } }, 'personId')).personId;
  await coordinator.does('nameCustodians', { assetId, custodians: [await enter('custodian')] });
  for (const role of roles) {
    const grant = { personId: await enter(role), role, ...(role === 'AUDITOR' && audit) };
    const granted = await coordinator.does('grantRole', grant, proposals);
    await treasurer.does('decide', verdict(granted, 'FOR', undefined, { subject: role }));
  }
  // Nobody decides on their own phone, so it is that of somebody who asks nothing.
  const owner = await enter('owner of a phone');
  const phones = { reportLostPhone: owner, confirmLostPhone: owner, cancelLostPhone: owner };
  const by: Record<string, Client> = { delegate };
  for (const subject of ['custodian', ...roles, 'operator']) by[subject] = await Client.of(server, subject, 'village');
  return { village, named: { ...named, ...phones } as Named, by };
}

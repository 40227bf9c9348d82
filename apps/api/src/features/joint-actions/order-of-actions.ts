// Keeps the order of the list `viewerActions` stable, since clients may rely on an action's position.
// A new command needs no entry: it follows all of these.
import { partition, sortBy } from 'es-toolkit';
import type { ViewerAction } from './actions-on';

const words = (text: string) => text.trim().split(/\s+/);

const actionsUpTo05 = words(`
  changeTerms inviteEnterprises declineInvitation registerDemand closeDemand declareBaseline recordOffer awardDirectly
  makeCommitment withdrawFromPurchase confirmPurchase recordDelivery inspectDelivery withdrawInspection
  declareDeliveryComplete recordInvoice voidInvoice absorbExcessCost cancelBulkPurchase withdrawAward
  stateConflictOfInterest endConflictOfInterest leaveOutUnpaid inviteSuppliers withdrawInvitation answerBidder
  openBids remindSuppliers recordLinksSent recordHandOut changeRoundDeadline changeRoundCollection setBasket
  recordPhoneOrder placeRoundOrder recordRoundReceipt recordRoundHandOut recordRoundEmpties recordRoundInvoice
  voidRoundInvoice billRound cancelOrderRound recordSaleOffer noteGatePrices proposeSaleContract sendSaleLot
  recordSaleLotResult recordSaleCost shareSaleProceeds cancelJointSale promiseToSell recordSaleDelivery
  excuseSalePromise closeSaleDeliveries changeAccessRules nameCustodians recordAcquisition commissionAsset retireAsset
  setTariff declareHireBaseline issueShare recordAssetCost requestBooking requestRecurringBooking recordMeterReading
  reportDamage reportDowntime endDowntime setMaintenancePlan scheduleMaintenance completeMaintenance scheduleRun
  draftStatutes signStatutes foundConsortium registerConsortium leaveConsortium recordRelation callMeeting
  cancelMeeting recordMinutes giveProxy castBallot reportVotes makeOfficerDecision proposeCampaignBudget
  recordCampaignCost reportCampaignSales endCampaign openFunding pledge withdrawPledge recordGrant closeFunding
  cancelFunding agreeOnSharing proposeDistribution changeMarkCriteria applyForMark recordMarkAudit answerMarkNotice

  movePurchaseDates moveBidDeadline recordBidDeadlineTold correctCommitment giveLeftoverGoods setRoundPlaces
  chooseRoundPlace assignRoundPlace acceptRoundFigures answerRoundTaking recordRoundExtra skipRoundOrder
  withdrawRoundTaking confirmRoundHandOuts correctBasket answerNewPrices takeNewerPrices answerSaleDate moveSaleDate
  correctSalePromise correctSaleTerms callOffAsset withdrawShare correctAssetDetails recordPastUse correctShares
  addAgendaItems correctAgendaItem withdrawAgendaItem correctFoundersPayee callOffConsortium correctRegistration
  moveRegistrationDate moveMeeting moveFundingDeadline correctFundingTarget correctPledge addLateGrant
  callOffQualityMark editMarkProducts editMarkRequirements withdrawMarkLicence`);

const actionsOf06 = words(`
  buyAtKnownPrice movePurchaseOrder moveRoundBasket setBaskets recordSaleDeliveries moveSalePromise transferShare
  voidAssetCost confirmBooking releaseBooking changeBooking extendBooking excuseBooking recordHandOver recordReturn
  correctMeterReading billBooking withdrawDamageReport reportBreakdown moveMaintenance cancelMaintenance
  withdrawMaintenanceRecord moveRun joinRun leaveRun cancelRun completeRun correctRunCost correctRunTerms
  correctCompletedRun correctUse withdrawUse disputeUse upholdUse recordPastUses countVotes agreeToShareTransfer
  recordGuaranteedDebt callGuarantee correctGuaranteedDebt withdrawGuaranteeClaim withdrawOfficerDecision
  voidCampaignCost correctGrant bridgeGrant withdrawGrant withdrawRecordedAction objectToRecordedAction
  confirmRecordedAction recordPhoneOrders correctEntry correctCluster`);

const positions = new Map([...actionsUpTo05, ...actionsOf06].map((command, position) => [command, position]));
const positionOf = ({ command }: ViewerAction) => positions.get(command) ?? positions.size;

/** @param furtherActions those whose ids were searched for. Release 0.5 listed none, so they follow its actions. */
export function inReleasedOrder(
  actions: readonly ViewerAction[],
  furtherActions: readonly ViewerAction[] = [],
): ViewerAction[] {
  const [earlier, later] = partition(actions, (action) => positionOf(action) < actionsUpTo05.length);
  return [...sortBy(earlier, [positionOf]), ...sortBy([...later, ...furtherActions], [positionOf])];
}

// Keeps the order of the list `viewerActions` stable, since clients may rely on an action's position.
import { sortBy } from 'es-toolkit';
import type { ViewerAction } from './actions-on';

/** The actions that were listed up to release 0.5, in their order. A new command needs no entry. */
const releasedActions = `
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
  callOffQualityMark editMarkProducts editMarkRequirements withdrawMarkLicence`
  .trim()
  .split(/\s+/);

const positions = new Map(releasedActions.map((command, position) => [command, position]));

/** Puts the released actions first. All others follow in the order in which they are given. */
export const inReleasedOrder = (actions: readonly ViewerAction[]): ViewerAction[] =>
  sortBy(actions, [({ command }) => positions.get(command) ?? positions.size]);

// Released programs may rely on the place of an action in `viewerActions`. So actions that came later stand last.
import { partition } from 'es-toolkit';
import type { ViewerAction } from './actions-on';

const laterActions = new Set([
  'addLateGrant',
  'answerSaleDate',
  'callOffAsset',
  'callOffConsortium',
  'callOffQualityMark',
  'confirmRoundHandOuts',
  'correctAssetDetails',
  'correctCommitment',
  'correctFoundersPayee',
  'correctFundingTarget',
  'correctGrant',
  'correctGuaranteedDebt',
  'correctPledge',
  'correctRegistration',
  'correctRunTerms',
  'correctSalePromise',
  'correctSaleTerms',
  'correctShares',
  'editMarkProducts',
  'moveBidDeadline',
  'moveFundingDeadline',
  'moveMaintenance',
  'moveMeeting',
  'movePurchaseDates',
  'movePurchaseOrder',
  'moveRegistrationDate',
  'moveRoundBasket',
  'moveRun',
  'moveSaleDate',
  'withdrawDamageReport',
  'withdrawGuaranteeClaim',
  'withdrawMaintenanceRecord',
  'withdrawOfficerDecision',
  'withdrawShare',
  'correctCompletedRun',
  'disputeUse',
  'extendBooking',
  'recordPastUse',
  'upholdUse',
  'withdrawUse',
]);

export const inReleasedOrder = (actions: readonly ViewerAction[]): ViewerAction[] =>
  partition(actions, ({ command }) => !laterActions.has(command)).flat();

/**
 * The commands that had a form at `/actions/<id>/<command>`. Each has the part of the joint action's page that offers it
 * now: the path after `/<folder>/<id>`, or `''` for the page itself.
 */
export const movedForms: Readonly<Record<string, string>> = {
  // Bulk purchases
  changeTerms: '',
  withdrawInspection: '',

  // Machines
  cancelMaintenance: '',
  cancelRun: '',
  completeMaintenance: '',
  completeRun: '',
  correctMeterReading: '',
  correctRunCost: '',
  issueShare: '',
  joinRun: '',
  leaveRun: '',
  nameCustodians: '',
  reportDamage: '',
  requestRecurringBooking: '',
  scheduleMaintenance: '',
  scheduleRun: '',
  setMaintenancePlan: '',
  transferShare: '',
  voidAssetCost: '',

  // Campaigns, fundings and sharing out
  agreeOnSharing: '',
  bridgeGrant: '',
  cancelFunding: '',
  proposeDistribution: '',
  voidCampaignCost: '',
  withdrawGrant: '',

  // Joint sales, consortia and quality marks
  agreeToShareTransfer: '',
  callGuarantee: '',
  changeMarkCriteria: '',
  excuseSalePromise: '',
  recordGuaranteedDebt: '',
  recordRelation: '',
};

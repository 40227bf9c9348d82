// Why the other input fields that a release lacked need no entry in libs/domain/src/catalogue/restating.

const words = (text: string): string[] => text.trim().split(/\s+/);

/** These mutations only add something new, so that there is no earlier value. */
export const addingMutations = words(`
  callMeeting commissionAsset createAssociation enterExpense enterIncome foundConsortium importPriceList
  importPriceListFile makeOfficerDecision openBulkPurchase openBulkPurchaseAgain
  openCampaign openJointSale openOrderRound placeRoundOrder
  prepareSignInSheet proposeConsortium proposeDues proposeOpeningList recordPastUses recordTraining
  registerAsset registerEnterprise
  registerPerson registerSupplier requestBooking requestRecurringBooking reverseBatch reverseItem`);

/** These mutations change only the fields that are sent. */
export const patchingMutations = words('changeRules correctEntry correctSaleTerms registerEnterprises');

/** These fields say which entry is restated. */
export const namingFields = words('corrects replaces isCorrection dutyId twinId wrongNotedAt payments.replaces');

/** The command's own rules keep these, also if they are null. Its description says how to clear them. */
const keptByOwnRule = {
  changeBooking: 'pieces',
  changeAccessRules: 'rules.canBeKeptOvernight rules.pauseMinutes rules.pieces',
  draftStatutes: 'exchange rulePackId',
  endCampaign: 'happenedAt',
  enterPayments: 'payments.isPartOfRow',
  markRepaid: 'repayments.givenUp',
  proposeCampaignBudget: 'fair',
  proposePriceChange: 'article.aliases article.limit',
  proposeSupplyTerms: 'terms.fee',
  recordAcquisition: 'isAlreadyOwned',
  recordCampaignCost: 'incurredAt',
  recordJointAction: 'tieBreakAt',
  recordRoundEmpties: 'byDeposit',
  recordRoundReceipt: 'arrivedAt occurredAt',
  recordSaleCost: 'incurredAt',
  retireAsset: 'buyerId salePrice',
  shareSaleProceeds: 'partPayments',
};

/** Every release in which the mutation can correct an entry has these. */
const asOldAsCorrections = {
  enterPayments: `payments.account payments.dueAt payments.expenseCategory payments.foreignAmount
    payments.furtherObligationIds payments.incomeCategory payments.instalments payments.transferWith`,
  enterTransfer: 'datedAt evidence',
  recordClusterMinutes: 'invited present',
  recordDelivery: 'collection',
  recordInvoice: 'invoicedAt total',
  recordOffer: 'deliveryDays exchange pack payment',
  recordRoundInvoice: 'freeLines isPart otherRoundIds supplierId',
  writeOff: 'amount datedAt',
};

/** These hold for one request only, such as a confirmation or the source of its figures. */
const aboutOneRequest = {
  agreeToShareTransfer: 'withdraws',
  billRound: 'accepts isBeforeInvoice',
  buyAtKnownPrice: 'suggestionId',
  changeClusterStage: 'evidence',
  closeYear: 'isBankCompared',
  correctTraining: 'newGuests',
  decide: 'decisions.buyerResult decisions.number',
  dismissLeader: 'electionId',
  endCampaign: 'costs',
  enterPayments: 'bankFile bankList choices evidence leftOutRows payments.correctedFrom payments.leftOutRows',
  enterTransfer: 'correctedFrom leftOutRows',
  eraseEntry: 'waivesDebts',
  grantRole: 'person predecessorId',
  importPastActions: 'isEstimate',
  inspectDelivery: 'invoice isLast',
  objectToRecordedAction: 'isForPayer',
  proposeCampaignBudget: 'renamed',
  proposePriceChange: 'replacesLimit',
  proposeSupplyTerms: 'replacesFee',
  // Without the mark, a correction needs the approvals that it always needed.
  recordJointAction: 'isEstimate',
  recordPhoneOrder: 'skipIfSame version',
  // A row with pieces always makes a new booking.
  recordPhoneOrders: 'rows.pieces',
  recordRoundHandOut: 'asksMember isAdded',
  // Foreign prices are refused without their rate, and others need none.
  recordSaleOffer: 'exchange',
  releaseBooking: 'askedAt',
  setBasket: 'version',
  setBaskets: 'version',
  skipRoundOrder: 'occurredAt',
  withdrawFromPurchase: 'declines',
  writeOff: 'beforeDue',
};

const tables: Readonly<Record<string, string>>[] = [keptByOwnRule, asOldAsCorrections, aboutOneRequest];

export const listOtherFields = (mutation: string): string[] => tables.flatMap((table) => words(table[mutation] ?? ''));

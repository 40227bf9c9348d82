// Up to release 0.6, these 28 fields were cleared if a mutation left them out. Since 0.7 they keep their value, unless
// the request or the server asks for the earlier meaning. Newer fields never join this list: a program that was written
// for 0.6 can't send them, and must not erase them.

/** The fields by the name of their mutation. In a pattern such as "payments.*.bankAccount", the star means any row. */
export const clearedUpTo06: Readonly<Record<string, readonly string[]>> = {
  AdoptClusterPlan: ['targets.*.every', 'targets.*.forWhom', 'targets.*.isLowerBetter', 'targets.*.reporterId'],
  ChangeAccessRules: ['rules.isBilledAsBooked', 'rules.isInvoicedMonthly'],
  ChangeTerms: ['terms.packSize', 'terms.prepayment', 'terms.prepayment.waivedForGoodRecord'],
  CorrectTraining: ['guestIds', 'trainerId'],
  EnterIncomeOrExpense: ['bankAccount'],
  EnterPayments: ['payments.*.bankAccount', 'payments.*.transferBankAccount'],
  EnterTransfer: ['fromBankAccount', 'toBankAccount'],
  GrantRole: ['clusterIds', 'actionIds', 'scope.coversLateEntries'],
  ProposeSupplyTerms: ['terms.slipFrom'],
  RecordAcquisition: ['donated'],
  RecordClusterStudy: ['capacities', 'demand'],
  RecordDelivery: ['freeQuantity'],
  RecordInvoice: ['returned'],
  RecordRoundInvoice: ['returned'],
  RecordRoundReceipt: ['freeGoods'],
  RecordSaleLotResult: ['exchange'],
};

// The association, its members, people and suppliers, and signing in.
import { by, final, sentAgain, type Area } from '../ways';

const changesNothing = final('It only notes that somebody has looked or signed in.');

export const parties: Area = {
  AppointOperator: final('The installation’s own command line does it, and gives no right in any association.'),
  CreateAssociation: by('CorrectEntry', 'ChangeRules', 'ChangeLanguage', 'RevokeRole'),
  ChangeRules: sentAgain(),
  ChangeLanguage: sentAgain(),
  ProposePaymentAccount: sentAgain(),
  CreateCluster: by('CorrectEntry'),

  RegisterEnterprise: by('CorrectEntry', 'ReclassifyEnterprise', 'JoinEntries'),
  ReclassifyEnterprise: sentAgain(),
  ReserveLegalIdentity: by('CorrectEntry.registrationNumber', 'JoinEntries'),
  AdmitMember: by('EndMembership'),
  EndMembership: by('AdmitMember'),
  LocatePlot: sentAgain(),
  FormNetwork: by('CorrectEntry'),
  JoinNetwork: by('LeaveNetwork'),
  LeaveNetwork: by('JoinNetwork'),
  ElectLeader: sentAgain('DismissLeader'),
  DismissLeader: by('ElectLeader'),

  RegisterPerson: by('CorrectEntry', 'JoinEntries', 'EraseEntry'),
  RegisterGuest: by('CorrectEntry', 'CorrectTraining'),
  RegisterSupplier: by('CorrectEntry', 'DeactivateSupplier'),
  DeactivateSupplier: by('ReactivateSupplier'),
  ReactivateSupplier: by('DeactivateSupplier'),
  CorrectEntry: sentAgain(),
  CorrectCluster: sentAgain(),
  ChangeOwnContacts: sentAgain(),
  ConfirmLogin: by('CorrectEntry'),
  ConfirmFirstContacts: by('CorrectEntry'),
  EraseEntry: final('The law demands that erased personal data can’t be brought back.'),
  JoinEntries: by('SeparateEntries'),
  RejectJoin: by('JoinEntries'),
  SeparateEntries: by('JoinEntries'),

  SignIn: by('EndSession'),
  LinkIdentity: by('CorrectEntry'),
  EndSession: final('A session that was ended must stay ended. The person signs in again.'),
  SignOutEverywhere: final('Sessions that were ended must stay ended. The person signs in again.'),
  ReportLostPhone: by('CancelLostPhone'),
  ConfirmLostPhone: by('CancelLostPhone'),
  CancelLostPhone: by('ReportLostPhone'),
  PrepareSignInSheet: by('SignOutEverywhere'),
  GiveOwnSignInCode: by('SignOutEverywhere'),
  ChooseMessages: sentAgain(),

  CreateProgramKey: by('RevokeProgramKey'),
  ApproveProgramKey: by('RevokeProgramKey'),
  ResumeProgramKey: by('RevokeProgramKey'),
  RevokeProgramKey: final('A key that may have leaked must never work again. An officer makes a new one.'),
  ReadFeed: changesNothing,
  InspectLog: changesNothing,
  AnswerFinding: sentAgain(),
  RememberListChoices: final('It only proposes how the next list is read, and that list’s preview replaces it.'),

  SetSellerDetails: sentAgain('ReplaceMemberInvoice'),
  SetBuyerDetails: sentAgain('ReplaceMemberInvoice'),
  ReplaceMemberInvoice: sentAgain(),
};

// Roles, mandates and proposals.
import { by, sentAgain, type Area } from '../ways';

export const authority: Area = {
  GrantRole: sentAgain('RevokeRole'),
  ConfirmRole: by('RevokeRole'),
  RevokeRole: by('GrantRole'),
  AppointDelegate: by('EndMandate'),
  ConfirmMandate: by('EndMandate'),
  EndMandate: by('AppointDelegate'),
  AgreeToJoinRequest: by('EndMandate'),
  OpenJoinLink: sentAgain('EndJoinLink'),
  EndJoinLink: by('OpenJoinLink'),
};

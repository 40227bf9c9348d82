import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as addedDevicesFields from './added-devices.fields';
import * as lostPhoneFields from './lost-phone.fields';
import * as printedLinkFields from './printed-link.fields';
import * as progressFields from './progress.fields';
import * as sheetFields from './sheet.fields';
import { signInMutations } from './sheet.mutations';
import { signOutMutations } from './sign-out.mutations';

/** Sheets of codes with which people sign in, and signing out. */
@Module({
  providers: [
    ...signInMutations,
    ...signOutMutations,
    ...collectFields(addedDevicesFields, lostPhoneFields, printedLinkFields, progressFields, sheetFields),
  ],
})
export class SignInModule {}

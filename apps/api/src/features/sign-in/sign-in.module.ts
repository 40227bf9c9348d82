import { Module } from '@nestjs/common';
import { signInResolvers } from './sheet.resolver';
import { signOutResolvers } from './sign-out.resolver';

/** Sheets of codes with which people sign in, and signing out. */
@Module({ providers: [...signInResolvers, ...signOutResolvers] })
export class SignInModule {}

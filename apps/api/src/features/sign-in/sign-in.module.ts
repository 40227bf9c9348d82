import { Module } from '@nestjs/common';
import { signInResolvers } from './sheet.resolver';

/** Sheets of codes with which people sign in. */
@Module({ providers: [...signInResolvers] })
export class SignInModule {}

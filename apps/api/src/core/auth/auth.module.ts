import { Global, Module } from '@nestjs/common';
import { Viewers } from './viewers.service';

/** Finds the person behind a token. */
@Global()
@Module({ providers: [Viewers], exports: [Viewers] })
export class AuthModule {}

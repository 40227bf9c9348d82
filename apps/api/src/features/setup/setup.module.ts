import { Module } from '@nestjs/common';
import { CommandLineController } from './command-line.controller';
import { Setup } from './setup.service';
import { SignInLinks } from './sign-in-links.service';

/** What the holder of the server's keys can do: create associations, and sign an officer in. */
@Module({ controllers: [CommandLineController], providers: [Setup, SignInLinks], exports: [Setup] })
export class SetupModule {}

import { Module } from '@nestjs/common';
import { ArchiveController } from './archive.controller';
import { archive } from './archive.fields';
import { Archives } from './archives.service';

/** Gives an association all its records as one file, so that it can leave its host. */
@Module({ controllers: [ArchiveController], providers: [Archives, archive], exports: [Archives] })
export class ArchiveModule {}

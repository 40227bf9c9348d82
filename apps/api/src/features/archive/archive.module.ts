import { Module } from '@nestjs/common';
import { downloadController } from '../../core/http/download';
import { archive } from './archive.fields';
import { Archives } from './archives.service';

/** Gives an association all its records as one file, so that it can leave its host. */
@Module({
  controllers: [downloadController('/association-archive', Archives)],
  providers: [Archives, archive],
  exports: [Archives],
})
export class ArchiveModule {}

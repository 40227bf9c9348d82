import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { EvidenceFiles } from './evidence-files.service';
import { EvidenceController } from './evidence.controller';
import * as evidenceFields from './evidence.fields';

/** Photos and PDFs that support claims. */
@Module({
  controllers: [EvidenceController],
  providers: [EvidenceFiles, ...collectFields(evidenceFields)],
  exports: [EvidenceFiles],
})
export class PapersModule {}

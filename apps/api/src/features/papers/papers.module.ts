import { Module } from '@nestjs/common';
import { EvidenceFiles } from './evidence-files';
import { EvidenceController } from './evidence.controller';
import { EvidenceResolver } from './evidence.resolver';

/** Photos and PDFs that support claims. */
@Module({ controllers: [EvidenceController], providers: [EvidenceResolver, EvidenceFiles], exports: [EvidenceFiles] })
export class PapersModule {}

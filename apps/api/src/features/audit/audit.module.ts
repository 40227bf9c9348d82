import { Module } from '@nestjs/common';
import { auditResolvers } from './audit.resolver';

/** The history of a thing, permits for auditors, and proofs. */
@Module({ providers: [...auditResolvers] })
export class AuditModule {}

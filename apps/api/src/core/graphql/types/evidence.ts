import { Extensions, Field, InputType, ObjectType } from '@nestjs/graphql';

@InputType({ description: 'A document that serves as evidence.' })
export class EvidenceInput {
  @Field(() => String, { description: 'Where it is stored, such as "https://..." or "file:ledger-12.pdf".' })
  uri!: string;

  @Field(() => String, { description: 'The SHA-256 of its bytes, as 64 hexadecimal digits in lower case.' })
  sha256!: string;
}

@ObjectType('Evidence', { description: 'A document that serves as evidence.' })
export class EvidenceObject {
  @Field(() => String, { nullable: true, description: 'Where it is stored. Null if that was erased.' })
  // It is stored encrypted, and decrypted only if a client asks for it.
  @Extensions({ sealed: true })
  uri!: string | null;

  @Field(() => String, { description: 'The SHA-256 of its bytes, by which any change can be detected.' })
  sha256!: string;
}

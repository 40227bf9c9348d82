import type { CodegenConfig } from '@graphql-codegen/cli';

process.loadEnvFile();
const { API_URL = '', COORDINATOR_TOKEN } = process.env;

export default {
  schema: { [API_URL]: { headers: { authorization: `Bearer ${COORDINATOR_TOKEN}` } } },
  documents: 'main.ts',
  generates: { 'gql/': { preset: 'client' } },
  config: {
    documentMode: 'string',
    enumsAsTypes: true,
    strictScalars: true,
    scalars: {
      ConsistencyToken: 'string',
      Date: 'string',
      DateTime: 'string',
      Decimal: 'string',
      JSON: 'Record<string, unknown>',
      LocalTime: 'string',
    },
  },
} satisfies CodegenConfig;

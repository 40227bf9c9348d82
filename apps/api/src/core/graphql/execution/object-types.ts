import { isObjectType, type GraphQLSchema } from 'graphql';

/** Lists the types of a schema that answers consist of, without interfaces, inputs, enums and scalars. */
export const listObjectTypes = (schema: GraphQLSchema) => Object.values(schema.getTypeMap()).filter(isObjectType);

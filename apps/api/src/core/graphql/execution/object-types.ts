import { isObjectType, type GraphQLSchema } from 'graphql';

/** The types of a schema that answers consist of, without interfaces, inputs, enums and scalars. */
export const objectTypesOf = (schema: GraphQLSchema) => Object.values(schema.getTypeMap()).filter(isObjectType);

// The short name of a media type, such as CSV.
import { mediaTypes } from 'virtual:vocabulary';

/** Empty for a type that has none. */
export const formatName = (type = '') => mediaTypes.get(type)?.[0].toUpperCase() ?? '';

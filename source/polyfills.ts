/** Built-ins that Node 20 lacks. Entry points load this module only when `Promise.withResolvers` is missing. */
import 'core-js/es/array/from-async.js';
import 'core-js/es/iterator/index.js';
import 'core-js/es/map/group-by.js';
import 'core-js/es/object/group-by.js';
import 'core-js/es/set/index.js';
import 'core-js/modules/es.promise.with-resolvers.js';

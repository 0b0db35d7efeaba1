// Precedes the theme's code in the search worker, and reduces each query (message type 2) to its words. The theme
// would read the dashes of a flag as an exclusion, and the colon of an error message as a field name.
addEventListener("message", ({ data: message }) => {
  if (message.type === 2) {
    message.data = message.data.replace(/\W+/g, " ").trim();
  }
});

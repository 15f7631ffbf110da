/** What other features may import: checks of expectations. */

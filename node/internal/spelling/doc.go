// Package spelling reads telephone numbers, and orders labels, as people write them.
package spelling

// Package spelling reads phone numbers, and orders labels, as people write them.
package spelling

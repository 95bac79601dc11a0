// Package parts has the fields, options, fact lists and paging that the pages of any area may use.
package parts

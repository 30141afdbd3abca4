//go:build network

package main

func Example() {
	main()
	main()
	// Output:
	// 1 alice: 12 chairs
	// 1 alice: 12 chairs
}

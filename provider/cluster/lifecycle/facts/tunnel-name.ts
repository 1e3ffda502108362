/** kube-router names the tunnel to a node after the digits of its address, so 10.0.1.23 and 10.0.12.3 get one device. */
export const tunnelDigits = (address: string): string => address.replaceAll(".", "");
